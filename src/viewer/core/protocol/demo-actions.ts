/** What the page and the server of `raftglass demo` tell each other about the demo's buttons. */

/** An action for which the demo chooses the members. */
export type DemoAction = "write" | "crash" | "restart" | "split" | "heal";

/**
 * Two steps in one, because a leader of etcd steps down within seconds of losing its majority. The
 * leader is cut off, or just so many followers crash that it has no majority. Then it gets a write.
 */
export type StoryAction = "split-and-write" | "crash-and-write";

export type MemberAction =
  | "write"
  | "read"
  | "local-read"
  | "crash"
  | "restart"
  | "cut-off"
  | "reconnect"
  | "freeze"
  | "thaw"
  | "lead";

/** Sends an unanswered write again: with its serial number, or as if it were a new command. */
export type RetryAction = "retry" | "retry-as-new";

/** One press. It is posted as `ACTION?member=UUID&peer=UUID&request=ID`. */
export type DemoCommand =
  // Every command ends the demo's script. `end-script` does nothing else.
  | { readonly action: DemoAction | StoryAction | "end-script" }
  | { readonly action: MemberAction; readonly member: string }
  | { readonly action: "cut-link" | "mend-link"; readonly member: string; readonly peer: string }
  // A retry goes to the leader of the highest term, or else to the member that was asked before.
  | { readonly action: RetryAction; readonly request: number };

export interface DemoChoices {
  readonly possible: readonly DemoAction[];
  readonly stories?: readonly StoryAction[];
  readonly members?: readonly {
    readonly uuid: string;
    readonly possible: readonly MemberAction[];
  }[];
  /** The links that `cut-link` has cut, as pairs of uuids. */
  readonly cutLinks?: readonly (readonly [string, string])[];
  /** Says what the command of this POST has done, or why it was refused. */
  readonly sentence?: string;
  /** The name of the member that `restart` would start. */
  readonly lastCrashed?: string | undefined;
}
