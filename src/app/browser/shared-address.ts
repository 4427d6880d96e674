/** The addresses under which a step, a lecture or a run is passed on: in a file or a frame. */
import { isLoopbackUrl } from "../sources/index.ts";
import { LECTURE_RUN, readAddress } from "./page-address.ts";

const OF_LECTURE: ReadonlySet<string> = new Set(["lecture", "run"]);

/** How a link begins that only this computer can open; undefined for any other link. */
export function localPrefixOf(link: string): string | undefined {
  const { protocol, hostname } = new URL(link);
  if (protocol === "file:") return protocol;
  return isLoopbackUrl(link) ? hostname : undefined;
}

/** What a saved classroom keeps of a link: never its host, a token or another site's parameters. */
export function placeInLink(link: string): string {
  const { searchParams, hash } = new URL(link);
  const query = new URLSearchParams([...searchParams].filter(([name]) => OF_LECTURE.has(name)));
  return `${query.size > 0 ? "?" : ""}${query.toString()}${hash}`;
}

/** The address of a frame that shows the link's step, and no other step of its lecture. */
export function addressOfFrame(link: string): string {
  const address = new URL(link);
  const isRunOfLecture = readAddress(link).lesson?.id === LECTURE_RUN;
  const dropped = ["embed", "projector", ...(isRunOfLecture ? [] : OF_LECTURE)];
  for (const name of dropped) address.searchParams.delete(name);
  address.search += `${address.search === "" ? "?" : "&"}embed`;
  return address.href;
}
