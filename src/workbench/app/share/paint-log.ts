/** Paints the replicated log into an exported image, to the right of the graph. */
import type { Size } from "#viewer/core/base/index.ts";
import type { Pen } from "#viewer/core/picture/pen/pen.ts";
import { textWidth } from "#viewer/core/picture/scene/index.ts";
import {
  type ColorTerms,
  ENTRY_FILL,
  type Palette,
  TERM_TINT,
  type ThemeName,
  termColor,
} from "#viewer/core/picture/theme/index.ts";
import {
  type Box,
  DASH,
  FOOT,
  GAP,
  HEADING_RISE,
  LEFT,
  PANE_WIDTH,
  PanePainter,
  RIGHT,
  TITLE_Y,
  TOP,
  TWO_LINES,
  cellBox,
  cutToWidth,
  firstRow,
  outline,
} from "./pane-painter.ts";
import { type CellLook, serialTag } from "../ui/log-grid/index.ts";
import { pageText } from "../ui/page.text.ts";
import { type BarRow, MIN_LABELLED_GAP } from "../replicated-log/bars-picture.ts";
import { type Cell, type CellsPicture, drawnCell } from "../replicated-log/cells-picture.ts";
import { COLUMNS, headingOf } from "../replicated-log/columns.ts";
import type { LogInView } from "../replicated-log/log-in-view.ts";
import { logText as text } from "../replicated-log/replicated-log.text.ts";

const BRACE = 40;
const NAME_SIZE = 11;

/** The page explains a coming entry under the pointer, which an image can't. */
type LegendName = LogInView["legend"][number] | "coming";

export function paintLog(
  pen: Pen,
  log: LogInView | undefined,
  graph: Size,
  theme: ThemeName,
  colorTerms: ColorTerms | undefined,
): void {
  const pane = new PanePainter(pen, theme);
  pane.frame(graph, "replicated-log", pageText.replicatedLog, () =>
    new LogPainter(pane, colorTerms).paint(log, graph.height),
  );
}

class LogPainter {
  readonly #pane: PanePainter;
  readonly #pen: Pen;
  readonly #colors: Palette;
  readonly #colorTerms: ColorTerms | undefined;

  constructor(pane: PanePainter, colorTerms: ColorTerms | undefined) {
    this.#pane = pane;
    this.#pen = pane.pen;
    this.#colors = pane.colors;
    this.#colorTerms = colorTerms;
  }

  paint(log: LogInView | undefined, height: number): void {
    if (log === undefined) return this.#pane.write(text.nothing, LEFT, TOP);

    this.#pane.write(log.numbers, RIGHT, TITLE_Y, { anchor: "end" });
    const braces = log.rows.filter((row) => "endsSide" in row).length;
    const box = firstRow(log.rows, height - FOOT - braces * BRACE);
    this.#headings(log, box);

    for (const row of log.rows) {
      this.#pane.member(row, box);
      if ("cells" in row) {
        this.#cells(row, box);
      } else if (log.type === "bars") {
        this.#bar(row, log.zero, box);
      }

      box.y += box.height + GAP + ("endsSide" in row ? BRACE : 0);
    }

    if (log.caption) {
      // An image has one line for the caption, so details that don't fit are left out.
      const { lead, rest } = log.caption;
      const whole = `${lead} ${rest}`;
      const words = LEFT + textWidth(whole, 16) <= PANE_WIDTH ? whole : lead;
      this.#pane.write(words, LEFT, box.y + 14, { size: 16, weight: 400, color: this.#colors.ink });
    }

    this.#pane.write(log.note, LEFT, box.y + 38);
    this.#legend(
      [...log.legend, "coming" as const].filter((name) => isDrawn(name, log)),
      height - 38,
    );
  }

  #headings(log: LogInView, row: Box): void {
    const y = row.y - HEADING_RISE;
    this.#pane.write(log.type === "bars" ? text.behindBy : text.index, LEFT, y);

    if (log.type === "bars") {
      for (const tick of log.ticks) {
        this.#pane.write(tick.text, row.x + tick.at * row.width, y, { anchor: "middle" });
      }
      return;
    }

    for (const [at, heading] of log.columns.map(headingOf).entries()) {
      this.#pane.heading(heading, cellBox(row, at, COLUMNS));
    }
  }

  #cells({ cells, behind, brace }: CellsPicture["rows"][number], row: Box): void {
    for (const [at, cell] of cells.entries()) {
      this.#cell(drawnCell(cell, behind), cellBox(row, at, COLUMNS));
    }
    if (behind !== undefined) this.#pane.write(behind, row.x + 8, row.y + row.height / 2);
    if (brace === undefined) return;

    const color = brace.kind === "committed" ? this.#colors.good : this.#colors.alarm;
    const from = cellBox(row, brace.from, COLUMNS).x;
    const to = cellBox(row, brace.to + 1, COLUMNS).x - GAP;
    const y = row.y + row.height + 6;
    const words = `${text.braces[brace.kind].lead} ${text.braces[brace.kind].rest}`;
    this.#pen.path(`M${from} ${y}v6H${to}v-6`, { stroke: color, width: 2 });
    this.#pane.write(words, Math.min(from, RIGHT - textWidth(words, 14)), y + 20, { color });
  }

  #cell(cell: Cell, box: Box): void {
    const { ink, line } = this.#colors;
    const { state, term, replaced } = cell;
    const x = box.x + box.width / 2;
    const y = box.y + box.height / 2;
    const right = box.x + box.width;
    const isEntry = state === "committed" || state === "open" || state === "stored";
    if (isEntry) {
      this.#entry(cell, box);
    } else if (state === "snapshot") {
      this.#pen.rect(box, ink, 1, 6);
    } else {
      this.#pen.rect(box, line, 0.4, 6);
    }

    if (state === "coming") this.#coming(x, y);

    if (isEntry || state === "unseen") {
      const look = { color: ink, weight: term === undefined || cell.isFaded ? 400 : 600 };
      const name = box.height < TWO_LINES ? undefined : cell.name;

      this.#pane.write(String(term ?? "?"), x, name === undefined ? y : y - 7, {
        ...look,
        anchor: "middle",
        size: name === undefined ? Math.min(22, 0.7 * box.height) : 18,
      });

      if (name !== undefined) {
        this.#pane.write(cutToWidth(name, { size: NAME_SIZE }, box.width - 4), x, y + 10, {
          color: look.color,
          anchor: "middle",
          size: NAME_SIZE,
        });
      }
    }

    if (cell.isCompared) this.#pen.path(outline(box, -1), { stroke: ink, width: 3 });
    if (cell.isSkipped) this.#pen.path(`M${box.x + 4} ${y + 10}H${right - 4}`, { stroke: ink });
    if (cell.serial !== undefined) this.#serial(serialTag(cell.serial), box.x - 2, box.y - 5);
    if (cell.isCommitIndex) this.#commit({ ...box, x: right + GAP / 2 });
    if (replaced !== undefined) this.#badge(replaced, right - 14, box.y - 5, cell.replacedLetter);
  }

  #entry({ state, term, colorTerm, isFaded }: CellLook, box: Box): void {
    const { edge, surface } = this.#colors;
    const fill = term === undefined ? edge : termColor(colorTerm ?? term, this.#colorTerms);
    const fillAlpha = isFaded ? TERM_TINT : ENTRY_FILL[this.#pane.theme];
    const shape = outline(box, 1);
    if (state === "committed") {
      this.#pen.path(shape, { fill, fillAlpha });
    } else {
      this.#pen.path(shape, { fill: surface });
    }

    const half = { ...box, y: box.y + box.height / 2, height: box.height / 2 };
    if (state === "stored") this.#pen.path(outline(half, 1), { fill, fillAlpha });
    const line = state === "open" ? { width: 3, dash: DASH } : { width: 2 };
    this.#pen.path(shape, { ...line, stroke: fill, strokeAlpha: isFaded ? 0.5 : 1 });
  }

  #serial(tag: string, x: number, y: number): void {
    const { ink, surface } = this.#colors;
    this.#pen.rect({ x, y, width: textWidth(tag, NAME_SIZE, true) + 4, height: 13 }, ink, 1, 3);
    this.#pane.write(tag, x + 2, y + 6, { color: surface, weight: 600, size: NAME_SIZE });
  }

  #badge(term: number, x: number, y: number, letter?: string): void {
    const { ink: color, surface } = this.#colors;
    const shape = outline({ x, y, width: 18, height: 18 }, 0);
    this.#pen.path(shape, { fill: surface, stroke: termColor(term, this.#colorTerms), width: 2 });
    this.#pane.write(letter ?? String(term), x + 9, y + 9, {
      color,
      weight: 600,
      anchor: "middle",
    });
    this.#pen.path(`M${x + 2} ${y + 16}l14 -14`, { stroke: color });
  }

  #coming(x: number, y: number): void {
    this.#pen.rect({ x: x - 6, y: y - 6, width: 12, height: 12 }, this.#colors.status.follower);
  }

  #commit(at: Box): void {
    this.#pen.rect({ ...at, x: at.x - 2, width: 4 }, this.#colors.good, 1, 2);
  }

  #bar({ progress, end, tail, commit, lack, isWarning }: BarRow, zero: number, box: Box): void {
    const { ink, alarm, muted, status } = this.#colors;
    const at = (share: number): number => box.x + share * box.width;
    const y = box.y + box.height / 2;
    this.#pen.rect({ ...box, width: tail * box.width }, status.follower, 0.2);

    if (end > tail) {
      this.#pen.path(`M${at(tail)} ${box.y}H${at(end)}v${box.height}H${at(tail)}`, {
        stroke: ink,
        width: 2,
        dash: DASH,
      });
    }

    if (commit !== undefined) this.#commit({ ...box, x: at(commit) });
    this.#pane.write(progress, box.x + GAP, y, { color: ink });
    if (lack === undefined) return;

    const color = isWarning ? alarm : muted;
    const x = at(zero - end < MIN_LABELLED_GAP ? 0.2 : (end + zero) / 2);
    this.#pen.path(`M${at(end)} ${y}H${at(zero)}m0 -7v14`, { stroke: color, width: 2 });
    this.#pane.write(lack.lead, x, y - 10, { color, anchor: "middle", weight: 600 });
    this.#pane.write(lack.rest, x, y + 10, { color, anchor: "middle", size: 12 });
  }

  #legend(names: readonly LegendName[], top: number): void {
    let x = LEFT;
    let y = top;
    for (const name of names) {
      const words = name === "coming" ? text.states.coming : text.legend[name];
      const width = 26 + textWidth(words, 12);
      if (x + width > PANE_WIDTH) {
        x = LEFT;
        y += 20;
      }

      const box = { x, y, width: 20, height: 18 };
      if (name === "commit") {
        this.#commit({ ...box, x: x + 16 });
      } else if (name === "coming") {
        this.#coming(x + 10, y + 9);
      } else if (name === "overwritten") {
        this.#badge(1, x, y);
      } else if (name === "bar") {
        this.#pen.rect(box, this.#colors.status.follower, 0.2);
      } else if (name === "missing") {
        this.#pen.path(`M${x} ${y + 9}h20m0 -7v14`, { stroke: this.#colors.alarm, width: 2 });
      } else {
        this.#entry({ state: name, term: 1 }, box);
      }

      this.#pane.write(words, x + 26, y + 9, { size: 12 });
      x += width + 10;
    }
  }
}

/** Whether the log has this sign of its legend. Unlike the page, an image lists no others. */
function isDrawn(name: LegendName, log: LogInView): boolean {
  if (log.type === "bars") {
    return log.rows.some(({ end, tail, lack, commit }) => {
      if (name === "open") return end > tail;
      return name === "bar" || (name === "missing" ? lack : commit) !== undefined;
    });
  }
  const cells = log.rows.flatMap((row) => row.cells);
  if (name === "commit") return cells.some(({ isCommitIndex }) => isCommitIndex);
  return name === "overwritten" || cells.some(({ state }) => state === name);
}
