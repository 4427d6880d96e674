/** Chooses which arrows of the recent traffic get a label, and what it says. */
import type { VoteOutcome } from "../overlays/index.ts";
import { readsAsReply } from "../../protocol/index.ts";
import { detailSizeOf } from "../labels/index.ts";
import { OTHER_KIND, VOTE_MARKS, voteOfKind } from "../theme/index.ts";
import type { Arrow } from "./arrow.ts";
import type { Board } from "./board.ts";
import { lengthOf } from "./curve.ts";
import { labelText } from "./event-label.ts";
import { pill, word } from "./plates.ts";
import type { EdgeLook } from "./traffic-arrows.ts";

const MOST_RARE_LABELS = 3;
/** A kind of message gets one label. This many of its arrows are tried in the search for room. */
const MOST_TRIED = 6;
/**
 * The most labels that are tried for the exporter's own kinds, and again for the arrows that the
 * viewer points at.
 */
const MOST_LABELS = 30;

interface WantedLabel {
  readonly arrow: Arrow;
  readonly seq: number;
  readonly label?: string | undefined;
  readonly kind: string;
  readonly vote?: VoteOutcome | undefined;
}

/**
 * Puts labels on arrows: for the latest rare events, for kinds of message that only this exporter
 * uses or that carry values, and for the arrows that `isAskingFor` selects.
 */
export function labelTraffic(
  board: Board,
  arrows: readonly (EdgeLook & Arrow)[],
  isAskingFor: (arrow: Arrow) => boolean,
): void {
  board.labelEvenly(() => writeLabels(board, arrows, isAskingFor));
}

function writeLabels(
  board: Board,
  arrows: readonly (EdgeLook & Arrow)[],
  isAskingFor: (arrow: Arrow) => boolean,
): void {
  const size = detailSizeOf(board.size);
  const rare = arrows
    .flatMap((arrow) => arrow.events.map((event) => ({ ...event, arrow })))
    .filter(({ kind }) => kind.trim() !== "")
    .toSorted((a, b) => a.seq - b.seq);

  const own = [
    ...rare,
    ...arrows
      .filter(({ state }) => state === "used")
      .map((arrow) => ({ arrow, kind: arrow.kind, seq: arrow.seq, label: arrow.label })),
  ].filter(({ kind, label }) => {
    const look = board.ground.lookOf(kind);
    return !readsAsReply(kind) && look !== OTHER_KIND && (look !== kind || label !== undefined);
  });

  const written: WantedLabel[] = [];
  const writeOne = (wish: WantedLabel, among: readonly WantedLabel[], isRepeat = false): void => {
    const { kind, vote } = wish;
    const alike = among.filter((each) => isAlike(each, wish));
    const { label } = alike.reduce((a, b) => (b.seq > a.seq ? b : a), wish);

    // Label a vote with its outcome, such as “granted”, which says more than the reply's name.
    const text =
      vote === undefined || voteOfKind(kind) ? labelText(kind, label) : VOTE_MARKS[vote].text;

    // Values may stand only on an arrow that has carried them.
    const tried = [
      ...new Set(alike.filter((each) => each.label === label).map(({ arrow }) => arrow)),
    ]
      .toSorted(
        (a, b) =>
          Math.round(lengthOf(b.curve)) - Math.round(lengthOf(a.curve)) ||
          a.from - b.from ||
          a.to - b.to,
      )
      .slice(0, MOST_TRIED);

    const arrow = board.label(tried, (ink) => pill(text, ink, vote), {
      size,
      kind,
      vote,
      isNeeded: !isRepeat && rare.some((event) => event.kind === kind),
    });
    if (arrow !== undefined) written.push({ ...wish, arrow });
  };

  const latest = distinct(rare.filter((event) => !own.includes(event))).slice(-MOST_RARE_LABELS);
  for (const wish of latest) writeOne(wish, rare);
  let spare = MOST_RARE_LABELS - written.length;
  for (const wish of distinct(own).slice(0, MOST_LABELS)) writeOne(wish, own);

  // A broadcast needs only one label. If labels are left to spare, other senders of the same kind
  // get their own.
  for (const wish of rare) {
    const senders = written.filter((each) => isAlike(each, wish)).map(({ arrow }) => arrow.from);
    if (senders.length > 0 && !senders.includes(wish.arrow.from) && spare > 0) {
      spare -= 1;
      writeOne(wish, [wish], true);
    }
  }

  const others = arrows
    .filter((arrow) => isAskingFor(arrow) && !written.some((label) => label.arrow === arrow))
    .filter(({ state, kind }) => state !== "unused" && kind.trim() !== "")
    .toSorted((a, b) => Number(a.isReply) - Number(b.isReply));
  for (const arrow of others.slice(0, MOST_LABELS)) {
    board.label([arrow], (ink) => word(labelText(arrow.kind, arrow.label), ink), {
      size: detailSizeOf(size),
    });
  }
}

function isAlike(a: WantedLabel, b: WantedLabel): boolean {
  return a.kind === b.kind && a.vote === b.vote;
}

/** Removes duplicates: of labels with the same kind and vote, only the last is kept. */
function distinct(labels: readonly WantedLabel[]): WantedLabel[] {
  return labels.filter((label) => labels.findLast((each) => isAlike(each, label)) === label);
}
