/** Shows a stream to the page frame by frame, and holds what is drawn against what was true. */
import type { StagedFrame } from "../../../src/viewer/app/graph/staged-session.ts";
import { type Cluster, nameOf } from "../../../src/viewer/core/cluster/index.ts";
import { drawnPage } from "../../support/app/drawn-page.ts";
import { toldWin } from "../../support/core/wins.ts";
import { ViewedPage } from "../faults/lectures/surfaces.ts";
import { type Stream, endOf } from "../laws/stream.ts";
import { TrueStates, rolesOf } from "./true-states.ts";

export interface Judgement {
  /** How many frames showed an earlier state, and how many crowns had votes to wait for. */
  readonly read: { held: number; crowns: number };
  /** For each rule, the first frame that broke it. */
  readonly mistakes: ReadonlyMap<string, string>;
}

const MOST_LATE_MS = 2_000;
/** The time between two frames while something may be waiting, and otherwise. */
const FRAME_MS = { busy: 40, calm: 1_000 };

type Page = ReturnType<typeof drawnPage>;

/** `draw` lets a test spoil the picture, to see that the judge notices. */
export function judge(stream: Stream, draw = (page: Page) => page.frame()): Judgement {
  const viewed = new ViewedPage(stream);
  const { store, eventLog } = viewed.page;
  const page = drawnPage(store);
  const truth = new TrueStates();
  const read = { held: 0, crowns: 0 };
  const mistakes = new Map<string, string>();
  const crowns = new Set<object>();
  let shown = 0;
  let line = 0;

  for (let now = 0; now <= endOf(stream) + MOST_LATE_MS;) {
    viewed.show(now);
    truth.read(eventLog);
    const frame = draw(page);
    const { cluster, held } = frame.picture;
    const mark = (rule: string, what: string): void => {
      if (!mistakes.has(rule)) mistakes.set(rule, `at ${(now / 1_000).toFixed(2)} s: ${what}`);
    };

    // The drawn states are true ones, in their order, and not too late.
    const roles = rolesOf(cluster);
    const state = truth.states.findIndex(
      (each, index) => index >= shown && each.roles === roles && now - each.until < MOST_LATE_MS,
    );
    const wasTrue = truth.states.some((each, index) => index >= shown && each.roles === roles);
    if (state < 0) mark(wasTrue ? "too late" : "never true", roles);
    if (held !== undefined && now - held.at > MOST_LATE_MS + 0.01) mark("too late", roles);
    shown = Math.max(shown, state);
    read.held += Number(held !== undefined);

    // No vote is still on its way to a winner that wears the crown. A crash ends all waiting.
    for (const win of truth.wins.slice(-5)) {
      const isCrowned = win.state <= shown && win.votes.length > 0;
      const hasJumped = truth.crashes.some((at) => isJump(at, win));
      if (!isCrowned || hasJumped || frame.picture.plans === undefined) continue;
      crowns.add(win);
      if (isAnyFlying(frame, win.votes)) mark("crown before its votes", win.winner);
    }

    if (held !== undefined) {
      const sentence = page.sentence();
      if (contradicts(sentence, cluster)) mark("sentence unlike the graph", sentence);
    }

    while ((stream[line]?.at ?? Infinity) <= now) line += 1;
    const isBusy = now - truth.stirredAt <= MOST_LATE_MS + FRAME_MS.calm;
    const calmUntil = Math.min(now + FRAME_MS.calm, stream[line]?.at ?? Infinity);
    now = Math.max(now + FRAME_MS.busy, isBusy ? 0 : calmUntil);
  }

  return { read: { ...read, crowns: crowns.size }, mistakes };
}

/** A crash may have cut this win's votes short if it came after the first of them was reported. */
function isJump(crashAt: number, { at, firstVoteAt }: TrueStates["wins"][number]): boolean {
  return crashAt >= firstVoteAt && crashAt <= at + MOST_LATE_MS;
}

function isAnyFlying({ scene: { packets } }: StagedFrame, votes: readonly number[]): boolean {
  return packets.seq.subarray(0, packets.count).some((seq) => votes.includes(seq));
}

/** Whether the sentence calls a member elected, or a candidate, that is drawn in another role. */
function contradicts(sentence: string, { nodes }: Cluster): boolean {
  return [...nodes.values()].some((node) => {
    const name = nameOf(node);
    const says = (words: string): boolean => ` ${sentence}`.includes(` ${words}`);
    const isAsking = node.role === "candidate" || node.role === "pre-candidate";
    return (
      (says(toldWin(name)) && node.role !== "leader") || (says(`${name} is asking`) && !isAsking)
    );
  });
}
