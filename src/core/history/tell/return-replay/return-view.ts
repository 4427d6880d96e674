/** The types of a return's replay. */
import type { EntryId, MemberReturn } from "../../../stream/replicated-log/index.ts";
import type { RequestReplay } from "../election-replay/index.ts";

/** A follower that catches up, or an old leader. Like a request, it is identified by an instant. */
export interface ReturnReplay extends RequestReplay {
  readonly found: MemberReturn;
}

/** What a step of a member's return shows. */
export interface ReturnView {
  /** A catch-up has the first five. An old leader has the last three, and `refuses`. */
  readonly phase:
    | "lacks"
    | "checks"
    | "refuses"
    | "accepts"
    | "relabels"
    | "claims"
    | "stands"
    | "follows";
  /** The member that returns. */
  readonly member: string;
  /** The leader's entry that is compared with the member's, and whether the two match. */
  readonly check?: EntryId & { readonly leader: string; readonly isAccepted: boolean };
}

declare module "../election-replay/replay.ts" {
  interface RequestReplay {
    readonly found?: MemberReturn;
  }

  interface WriteView {
    /** Set if the step is one of a member's return, which is only drawn as a write's phase. */
    readonly return?: ReturnView;
  }
}
