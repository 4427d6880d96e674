/** Lets the graph, the table of requests and the summary work with the buttons of a demo. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { NodePair } from "#viewer/core/picture/layout/index.ts";
import type { DemoChoices, DemoCommand } from "#viewer/core/protocol/index.ts";
import type { Slice } from "./slice.ts";

export interface DemoRemote extends DemoChoices {
  readonly send: (command: DemoCommand) => void;
  /** When this page last acted on the cluster, and what the demo said that it did. */
  readonly lastPress:
    | {
        readonly at: Instant;
        readonly answeredAt: Instant;
        readonly sentence: string;
        readonly hasCutLink?: boolean;
      }
    | undefined;
}

export interface DemoState {
  /** Present while the page can act on the demo that it shows. */
  readonly demo: DemoRemote | undefined;
}

export interface DemoActions {
  setDemo: (demo: DemoRemote | undefined) => void;
}

export const createDemoSlice: Slice<DemoState & DemoActions> = (set) => ({
  demo: undefined,
  setDemo: (demo) => set({ demo }),
});

/** The command that cuts this link, or mends it if it is cut. */
export function linkCommand({ cutLinks = [] }: DemoChoices, [member, peer]: NodePair): DemoCommand {
  const isCut = cutLinks.some((pair) => pair.includes(member) && pair.includes(peer));
  return { action: isCut ? "mend-link" : "cut-link", member, peer };
}
