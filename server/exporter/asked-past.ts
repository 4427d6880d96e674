/** Gives a new viewer the last elections, if it asks for them. */
import type { IncomingMessage } from "node:http";
import type { KeptPast } from "#workbench/core/stream/merge/index.ts";
import { PAST_PARAMETER, writePast } from "#viewer/core/relay/index.ts";

/** The frame to send before any other, if there is one. `now` is on the clock of `kept`. */
export function askedPast(
  kept: KeptPast,
  { url = "" }: IncomingMessage,
  now: number,
): string | undefined {
  const isAsked = new URLSearchParams(url.split("?")[1]).has(PAST_PARAMETER);
  const past = isAsked ? kept.read(now, Date.now()) : undefined;
  return past && writePast(past);
}
