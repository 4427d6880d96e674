/** Says whether a session has a live link. The header asks this before the link's code has loaded. */
import type { Session } from "../store/index.ts";

export function hasLiveLink(session: Session | undefined): boolean {
  return session?.name.type === "live" && window.location.protocol !== "file:";
}
