/** Adapts a link to a lesson's step, a lecture or a run for use in a saved file or an iframe. */
import { isLoopbackUrl } from "#viewer/app/socket/index.ts";
import { LECTURE_RUN, readAddress } from "./page-address.ts";

const OF_LECTURE: ReadonlySet<string> = new Set(["lecture", "run"]);

/**
 * If only this computer can open the link, returns the part that shows it, such as "file:" or
 * "localhost". Undefined for any other link.
 */
export function localPrefixOf(link: string): string | undefined {
  const { protocol, hostname } = new URL(link);
  if (protocol === "file:") return protocol;
  return isLoopbackUrl(link) ? hostname : undefined;
}

/**
 * Returns the part of a link that a saved classroom file keeps: the lecture's parameters, the
 * decision in view and the hash. The host, a token and other sites' parameters are dropped.
 */
export function placeInLink(link: string): string {
  const { searchParams, hash } = new URL(link);
  const query = new URLSearchParams(
    [...searchParams].filter(([name]) => OF_LECTURE.has(name) || name === "rules"),
  );
  const parameters = query.toString();
  return parameters === "" ? hash : `?${parameters}${hash}`;
}

/** Returns the URL for an iframe that shows the link's step, without the rest of its lecture. */
export function addressOfFrame(link: string): string {
  const address = new URL(link);
  const isRunOfLecture = readAddress(link).lesson?.id === LECTURE_RUN;
  const dropped = ["embed", "projector", ...(isRunOfLecture ? [] : OF_LECTURE)];
  for (const name of dropped) address.searchParams.delete(name);
  address.search += `${address.search === "" ? "?" : "&"}embed`;
  return address.href;
}
