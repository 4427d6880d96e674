/** Keeps what the page's server has said, so that a reload can go on while that doesn't answer. */
import { isObject } from "#viewer/core/base/index.ts";
import { readStoredJson, writeStored } from "../browser/index.ts";
import { type LastAccess, serverAccess } from "../sources/index.ts";

/** Returns what the tab's previous page has left, and from now on leaves the same for the next. */
export function keepLastAccess(): LastAccess {
  // The frames of one tab share their storage.
  if (window.top !== window) return {};

  // A proxy may put several servers into the folders of one origin.
  const path = window.location.pathname;
  const stored = readStoredJson("server");
  // Only a reload or Back finds a state in the history. Any other visit begins anew, unless the tab
  // was watching until just now.
  const goesOn = (window.history.state ?? readStoredJson("bookmark")) !== null;
  const last: LastAccess = goesOn && isObject(stored) && stored["path"] === path ? stored : {};

  serverAccess.subscribe(({ facts = last.facts, token, isAwaited }) =>
    writeStored("server", JSON.stringify({ path, facts, token: isAwaited ? token : undefined })),
  );
  return last;
}
