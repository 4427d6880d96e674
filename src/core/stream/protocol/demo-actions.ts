/** What the page and the server of `raftglass demo` tell each other about the demo's buttons. */
export type DemoAction = "write" | "crash" | "restart" | "split" | "heal";

export interface DemoChoices {
  readonly possible: readonly DemoAction[];
  /** The name of the member that `restart` would start. */
  readonly lastCrashed?: string | undefined;
  /** Only of a real cluster: the last writes of the buttons. */
  readonly writes?: readonly DemoWrite[];
}

export interface DemoWrite {
  readonly id: number;
  /** What its client knows of it by now. */
  readonly sentence: string;
  /** The client still waits for an answer. */
  readonly isPending: boolean;
  /** The cluster has confirmed it. */
  readonly isCommitted: boolean;
}
