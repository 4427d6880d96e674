/**
 * The lecture's recording. It is bundled as a script, still compressed, so that a classroom file
 * can hold it. `page-file.ts` and `hasLecture` know that script by this file's name.
 */
import { inflateText } from "../files/open/link-encoding.ts";
import address from "./pfsd-lecture.ndjson.gz?url&inline";

export async function unpackLecture(): Promise<{ default: string }> {
  const binary = atob(address.slice(address.indexOf(",") + 1));
  const bytes = Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
  const text = await inflateText(bytes, "gzip", Infinity);
  if (!text.ok) throw new Error(`The lecture is ${text.error}.`);
  return { default: text.value };
}
