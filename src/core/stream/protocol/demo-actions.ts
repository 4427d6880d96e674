/** What the page and the server of `raftglass demo` tell each other about the demo's buttons. */
export type DemoAction = "write" | "crash" | "restart" | "split" | "heal";

export interface DemoChoices {
  readonly possible: readonly DemoAction[];
  /** The name of the member that `restart` would start. */
  readonly lastCrashed?: string | undefined;
  /** The last writes that the demo's buttons made. Present only if the demo runs a real cluster. */
  readonly writes?: readonly DemoWrite[];
}

export interface DemoWrite {
  readonly id: number;
  /** What the client knows so far about the write's outcome, as a sentence. */
  readonly sentence: string;
  /** The client still waits for an answer. */
  readonly isPending: boolean;
  /** The cluster has confirmed the write. */
  readonly isCommitted: boolean;
}
