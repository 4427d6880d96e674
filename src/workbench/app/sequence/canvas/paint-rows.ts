/** Paints the sequence's folded view, which has a row for each step instead of a time axis. */
import {
  type SequenceLane,
  type PlacedRow,
  type RowWord,
  type RowsScene,
  laneText,
} from "#workbench/core/picture/sequence/index.ts";
import { type Pen, type Tracer, traceLine } from "#viewer/core/picture/pen/pen.ts";
import { paintStatusIcon } from "#viewer/core/picture/pen/icons.ts";
import { paintVoteMark } from "#viewer/core/picture/pen/symbols.ts";
import {
  PALETTES,
  type ThemeName,
  VOTE_COLORS,
  kindStyle,
  statusText,
} from "#viewer/core/picture/theme/index.ts";
import { measuredWidth, paintEye } from "#viewer/app/paint/index.ts";
import { sequenceText } from "../sequence.text.ts";
import { type SequenceStyle, fitName, paintLane, wordColors } from "./paint-sequence.ts";

/** Paints the rows, the lanes and the nodes' names. The caller has painted the background. */
export function paintRows(pen: Pen, scene: RowsScene, { theme, greyed }: SequenceStyle): void {
  const { size, plot, rows, rowHeight, playheadY } = scene;
  const palette = PALETTES[theme];
  const clip = { ...size, x: 0, y: plot.y - 1 };

  pen.group({ clip }, () => {
    for (const row of rows) paintGround(pen, scene, row, theme);
    pen.group({ clip: { ...clip, x: plot.x, width: plot.width } }, () => {
      for (const lane of scene.lanes) paintLane(pen, scene, lane, palette, scene.fontSize / 14);
      for (const row of rows) {
        pen.group({ title: row.text }, () => paintRow(pen, scene, row, theme));
      }
    });

    for (const { y } of rows.filter((row) => row.isPale && !row.isOutlined)) {
      const height = y === rows.at(-1)?.y ? size.height : rowHeight;
      const rect = { ...clip, y: Math.floor(y - rowHeight / 2), height };
      pen.rect(rect, palette.background, 0.55);
    }

    if (playheadY !== undefined) pen.rect({ ...plot, y: playheadY - 1, height: 2 }, palette.ink);
    if (greyed && !scene.isReplay) pen.rect(clip, palette.background, 0.5);
  });

  const edge = scene.spacing / 3;
  const named = scene.lanes.filter(({ position: x }) => x > plot.x + edge && x < size.width - edge);
  if (named.length < scene.laneCount) {
    const look = { size: 11, color: palette.muted, maxWidth: plot.x - 14 };
    pen.text(sequenceText.someLanes(named.length, scene.laneCount), 8, plot.y - 8, look);
  }

  for (const lane of named) {
    pen.group({ title: laneText(lane) }, () => paintName(pen, scene, lane, theme));
  }
}

/** Paints a row's background: a grey band for folded time, or else its time and any outline. */
function paintGround(pen: Pen, scene: RowsScene, row: PlacedRow, theme: ThemeName): void {
  const { ink, muted, surface, line } = PALETTES[theme];
  const { y, time, isOutlined } = row;

  // With widely spaced lanes, the time is set larger and may reach towards the first lane.
  const isRoomy = scene.spacing >= 100 && scene.fontSize >= 16 && time.length < 11;
  const margin = isRoomy ? 4 : 2;

  const box = (height: number, inset = 0) => ({
    x: 2 + inset,
    y: y - height / 2 + inset,
    width: scene.size.width - 2 * (2 + inset),
    height: height - 2 * inset,
  });
  if (time === "") return pen.rect(box(scene.rowHeight - 8), line, 1, 4);

  if (isOutlined) {
    pen.rect(box(scene.rowHeight + 2), ink, 1, 7);
    pen.rect(box(scene.rowHeight + 2, 2), surface, 1, 5);
  }

  const font = { size: isRoomy ? 14 : 12, weight: isOutlined ? 700 : 400 };
  const x = 4 * margin;
  const color = isOutlined ? ink : muted;
  pen.text(time, x, y, { ...font, color, isCentered: true, maxWidth: scene.plot.x - x });
}

function paintRow(pen: Pen, { fontSize }: RowsScene, row: PlacedRow, theme: ThemeName): void {
  const unit = fontSize / 18;
  // A label above the arrow needs the upper half of the row.
  const y = row.y + (row.words.some(({ isAbove }) => isAbove) ? 7 * unit : 0);
  paintRowArrows(pen, row, y, unit, theme);

  for (const { x, status } of row.icons) {
    pen.path((path) => path.circle(x, y, 11 * unit), { fill: groundOf(row, theme) });
    paintStatusIcon(pen, status, { x, y, scale: 1.4 * unit }, theme);
  }

  if (row.clientX !== undefined) {
    const box = { x: row.clientX - 9 * unit, y: y - 6 * unit, width: 18 * unit, height: 12 * unit };
    pen.rect(box, PALETTES[theme].ink, 1, 3 * unit);
  }

  for (const word of row.words) paintWord(pen, row, word, theme);
}

function groundOf({ time, isOutlined }: PlacedRow, theme: ThemeName): string {
  return PALETTES[theme][time === "" ? "line" : isOutlined ? "surface" : "background"];
}

/** Paints a row's arrows, all on one horizontal line, with a dot at each sender. */
function paintRowArrows(pen: Pen, row: PlacedRow, y: number, unit: number, theme: ThemeName): void {
  const { isReply, icons } = row;
  if (row.arrows.length === 0) return;

  const color = kindStyle(row.look).color[theme];
  const long = (isReply ? 11 : 14) * unit;
  const half = 6.5 * unit;
  const width = 2.5 * unit;

  const arrows = row.arrows.map(({ from, to, isLost }) => {
    const way = to > from ? 1 : -1;
    const gap = (isLost || icons.some(({ x }) => x === to) ? 17 : 8) * unit;
    const tip = to - way * gap;

    // A message from a node to itself is drawn as a loop beside its lane.
    return {
      from: from === to ? tip + long * 1.6 : from,
      to,
      tip,
      way,
      isLost,
      isLoop: from === to,
    };
  });

  const ends = arrows.flatMap(({ from, tip, way }) => [from, tip - way * width * 1.5]);
  const shafts = (path: Tracer): void => {
    traceLine(path, Math.min(...ends), y, Math.max(...ends), y);
    for (const { from, to } of arrows.filter(({ isLoop }) => isLoop)) {
      traceLine(path, from, y, from, y - 2 * half);
      path.lineTo(to, y - 2 * half);
    }
  };

  const heads = (path: Tracer): void => {
    for (const { tip, way } of arrows.filter(({ isLost }) => !isLost)) {
      traceLine(path, tip - way * long, y - half, tip, y);
      path.lineTo(tip - way * long, y + half);
    }
  };

  const crosses = (path: Tracer): void => {
    for (const { tip } of arrows.filter(({ isLost }) => isLost)) {
      for (const up of [half, -half]) traceLine(path, tip - half, y + up, tip + half, y - up);
    }
  };

  const dots = (path: Tracer): void => {
    for (const x of new Set(row.arrows.map(({ from }) => from))) path.circle(x, y, 4 * unit);
  };
  pen.path(shafts, { stroke: color, width, dash: isReply ? [7 * unit, 5 * unit] : undefined });

  pen.path(
    heads,
    isReply ? { stroke: color, width, cap: "round", join: "round" } : { fill: color },
  );

  pen.path(crosses, { stroke: PALETTES[theme].alarm, width });
  pen.path(dots, { fill: color });
}

function paintWord(pen: Pen, row: PlacedRow, word: RowWord, theme: ThemeName): void {
  const { text, x, width, size, weight, look } = word;
  const palette = PALETTES[theme];
  const y = row.y - (word.isAbove ? size * 0.5 : 0);
  const font = { size, weight, anchor: "middle", isCentered: true } as const;

  const plate = (color: string, height: number, corner: number, inset = 0): void => {
    const w = width - 2 * inset;
    const h = height - 2 * inset;
    pen.rect({ x: x - w / 2, y: y - h / 2, width: w, height: h }, color, 1, corner - inset);
  };
  if (look === "granted" || look === "refused") {
    const vote = VOTE_COLORS[look][theme];
    const height = size + 11;
    plate(vote, height, height / 2);
    if (look === "refused") plate(palette.surface, height, height / 2, 2);
    if (word.hasMark) {
      paintVoteMark(pen, look, { x: x - width / 2 + size, y, scale: size / 20 }, theme);
    }
    const color = look === "granted" ? palette.surface : vote;
    return pen.text(text, x + (word.hasMark ? size * 0.55 : 0), y + 1, { ...font, color });
  }

  const kind = kindStyle(row.look).color[theme];
  const colors = { ...wordColors(palette), kind, tally: palette.ink, remark: palette.muted };
  plate(groundOf(row, theme), size, 0);
  pen.text(text, x, y, { ...font, color: colors[look] });
}

/**
 * Paints a lane's heading: the node's name, its role (except in a replay), and an eye icon if it is
 * the node whose exporter we watch.
 */
function paintName(pen: Pen, scene: RowsScene, lane: SequenceLane, theme: ThemeName): void {
  const { spacing, plot, isReplay } = scene;
  const { position: x, status } = lane;
  const palette = PALETTES[theme];
  const size = Math.round(Math.max(12, Math.min(22, scene.fontSize + 4, spacing / 6)));
  const font = { size, weight: 700 };
  const maxWidth = spacing - 6;
  const name = fitName(lane.shortName, font, scene.cutName, maxWidth);
  const y = plot.y - (isReplay ? 16 : 21 + size / 2);
  const look = { size: 12, anchor: "middle", isCentered: true, maxWidth } as const;
  pen.text(name, x, y, { ...look, ...font, color: palette.ink });

  if (!isReplay && status !== "absent") {
    pen.text(statusText(status), x, plot.y - 11, { ...look, color: palette.text[status] });
  }

  if (lane.uuid !== scene.exporter) return;
  const eye = measuredWidth(name, font) / 2 + 16;
  const place = eye > spacing / 2 ? { x, y: y - size / 2 - 6 } : { x: x + eye, y };
  pen.group(place, () => paintEye(pen, 24, palette.status.follower));

  if (eye + 50 < spacing / 2) {
    pen.text(sequenceText.exporter, x + eye + 13, y, {
      ...look,
      anchor: "start",
      color: palette.muted,
    });
  }
}
