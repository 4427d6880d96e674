/** The doctor's step that connects as the page does: with its Origin and its query. */
import { decode } from "#viewer/core/protocol/index.ts";
import { readPast, shellAddress } from "#viewer/core/relay/index.ts";
import { testPageAccess } from "../exporter/page-access.ts";
import { HOST, PAGE_PORT } from "../http/address.ts";
import type { DoctorStep } from "./doctor-step.ts";

/**
 * Says what keeps the page out, if anything does. `origin` is by default that of the page which
 * `raftglass HOST` serves.
 */
export async function checkPage(
  url: string,
  stop: AbortSignal,
  origin = `http://${HOST}:${PAGE_PORT}`,
): Promise<DoctorStep | undefined> {
  const step = "page";
  const test = await testPageAccess(url, { origin, asksPast: true, stop });
  if (test.access === "direct") {
    if (test.firstText === undefined || isUnderstood(test.firstText)) return undefined;
    const found = "The page's request gets a first frame that can't be understood.";
    const advice = `Let the exporter ignore the URL's query, and allow the Origin ${origin}.`;
    return { step, verdict: "noted", found, advice };
  }

  const { found, advice } = test.problem;
  if (test.access === "none") {
    return { step, verdict: "noted", found: `A further connection failed: ${found}`, advice };
  }

  const relay = `Run raftglass ${shellAddress(url)}, which relays the stream to its own page.`;
  return { step, verdict: "noted", found, advice: `${relay} ${advice}` };
}

function isUnderstood(text: string): boolean {
  return readPast(text) !== undefined || decode(text).every(({ ok }) => ok);
}
