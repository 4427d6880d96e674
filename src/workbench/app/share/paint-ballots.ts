/** Paints the ballot table into an exported image, in the log's place. */
import type { Size } from "#viewer/core/base/index.ts";
import type { Look, Pen } from "#viewer/core/picture/pen/pen.ts";
import { textWidth } from "#viewer/core/picture/scene/index.ts";
import { GOLD, PALETTES, type Palette, type ThemeName } from "#viewer/core/picture/theme/index.ts";
import { type BallotColumn, type BallotsPicture, COLUMNS } from "../ballots/ballots-picture.ts";
import type { BallotCell } from "../ballots/ballot-cells.ts";
import { ballotText } from "../ballots/ballots.text.ts";
import {
  type Box,
  DASH,
  FOOT,
  GAP,
  HEADING_RISE,
  LEFT,
  PanePainter,
  RIGHT,
  TWO_LINES,
  cellBox,
  cutToWidth,
  firstRow,
  outline,
} from "./pane-painter.ts";
import { wrapText } from "./wrap-text.ts";

const VERDICT_SIZE = 14;
const VERDICT_LINE = 19;
const VERDICT_LINES = 3;
/** A cell's words shrink to this size before they are cut. */
const SMALLEST = 10;

interface Verdict {
  readonly heading: string;
  readonly x: number;
  readonly isBold: boolean;
  readonly lines: readonly string[];
}

export function paintBallots(
  pen: Pen,
  { corner, rows, columns }: BallotsPicture,
  graph: Size,
  theme: ThemeName,
): void {
  const pane = new PanePainter(pen, theme);
  const verdicts = layOutVerdicts(columns);
  const foot = verdicts.flatMap(({ lines }) => lines).length * VERDICT_LINE + GAP;
  const box = firstRow(rows, graph.height - Math.max(FOOT, foot));

  pane.frame(graph, "ballots", ballotText.title, () => {
    pane.write(corner, LEFT, box.y - HEADING_RISE);
    for (const [place, { label }] of columns.entries()) {
      pane.heading(label, cellBox(box, place, COLUMNS), { color: pane.colors.ink, weight: 600 });
    }

    for (const [line, row] of rows.entries()) {
      pane.member(row, box);
      for (const [place, { cells, isRun }] of columns.entries()) {
        paintCell(pane, cells[line], isRun, cellBox(box, place, COLUMNS));
      }
      box.y += box.height + GAP;
    }

    paintVerdicts(pane, verdicts, box.y + GAP);
  });
}

function paintCell(
  pane: PanePainter,
  cell: BallotCell | undefined,
  isRun: boolean,
  box: Box,
): void {
  const { pen, colors } = pane;
  const look = cell && lookOf(cell, colors);
  if (look === undefined) {
    pen.rect(box, colors.line, 0.4, 6);
  } else {
    // Several failed rounds are a pile, as on the page.
    if (isRun) pen.path(outline({ ...box, x: box.x - 4 }, 1), { stroke: colors.border, width: 2 });
    pen.path(outline(box, 1), { fill: colors.surface });
    pen.path(outline(box, 1), { ...look, width: 2 });
  }

  if (cell === undefined || cell.word === "") return;
  const ink = cell.look === "won" ? PALETTES.light.ink : colors.ink;
  const write = (words: string, rise: number, largest: number, isBold = false): void => {
    const room = box.width - 8;
    const fitting = Math.floor(room / textWidth(words, 1, isBold));
    const size = Math.max(SMALLEST, Math.min(largest, fitting));
    const font = { size, weight: isBold ? 600 : 400 };
    const style = { ...font, color: look ? ink : colors.muted, anchor: "middle" } as const;
    pane.write(
      cutToWidth(words, font, room),
      box.x + box.width / 2,
      box.y + box.height / 2 - rise,
      style,
    );
  };

  const { before, word, after } = cell;
  const isBold = look !== undefined;
  if (box.height < TWO_LINES) {
    write([before, word].filter(Boolean).join(" "), 0, 14, isBold);
    return;
  }

  if (before) write(before, 9, 12);
  write(word, (after ? 7 : 0) - (before ? 7 : 0), 16, isBold);
  if (after) write(after, -10, 12);
}

/** A member that took no part has no frame. */
function lookOf({ look }: BallotCell, { status, good, muted }: Palette): Look | undefined {
  const looks: Record<BallotCell["look"], Look | undefined> = {
    won: { stroke: status.leader, fill: GOLD },
    stood: { stroke: status.candidate, fill: status.candidate, fillAlpha: 0.2 },
    voted: { stroke: good, fill: good, fillAlpha: 0.26 },
    refused: { stroke: muted },
    answered: { stroke: muted, dash: DASH },
    away: undefined,
    empty: undefined,
  };
  return looks[look];
}

function layOutVerdicts(columns: readonly BallotColumn[]): readonly Verdict[] {
  const x =
    LEFT + GAP + Math.max(...columns.map(({ heading }) => textWidth(heading, VERDICT_SIZE)));
  return columns.map(({ heading, lead, rest }, place) => {
    const isBold = place === columns.length - 1;
    const lines = wrapText(lead + rest, { size: VERDICT_SIZE, isBold }, RIGHT - x, VERDICT_LINES);
    return { heading, x, isBold, lines };
  });
}

function paintVerdicts(pane: PanePainter, verdicts: readonly Verdict[], top: number): void {
  let y = top;
  for (const { heading, x, isBold, lines } of verdicts) {
    pane.write(heading, LEFT, y, { size: VERDICT_SIZE });
    for (const line of lines) {
      pane.write(line, x, y, {
        size: VERDICT_SIZE,
        color: pane.colors.ink,
        weight: isBold ? 600 : 400,
      });
      y += VERDICT_LINE;
    }
  }
}
