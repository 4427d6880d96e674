/** Writes incidents and figures as CSV and JSON. Fields: docs/reference/json.md. */
import { type Instant, displayText } from "#viewer/core/base/index.ts";
import {
  type GroupContext,
  type Incident,
  type NameOfUuid,
  heardLateText,
} from "../../detect/incidents/index.ts";
import { type Episode, episodesOf } from "../../explain/index.ts";
import { episodeSentence, incidentRow } from "../cards/index.ts";
import { findSilenceAt, incidentFigures, leadershipFigures } from "../figures/index.ts";
import type { Leadership } from "../../detect/tracks/index.ts";

export interface IncidentExport {
  readonly source: string;
  /** The start of the reported time. Nothing is known of the time before it. */
  readonly from: Instant;
  readonly until: Instant;
  /** They include the gaps in which the connection was open, but nothing was heard on time. */
  readonly incidents: readonly Incident[];
  readonly leaderships: readonly Leadership[];
  readonly nameOf: NameOfUuid;
  readonly lossesOf: NonNullable<GroupContext["lossesOf"]>;
  /** The episodes that the incidents belong to. By default they are made of the incidents alone. */
  readonly episodes?: readonly Episode[];
  /** Returns an instant's date and time in ISO 8601, or undefined if the source gives none. */
  readonly dateAt: (at: Instant) => string | undefined;
}

/** The columns of the CSV file. Add new ones at the end, since scripts may rely on positions. */
const COLUMNS = [
  "type",
  "begin_ms",
  "end_ms",
  "lasted_ms",
  "title",
  "sentence",
  "begin_time",
  "cause",
];

/** Returns CSV with a line for each incident and each leadership, sorted by their beginnings. */
export function reportCsv(report: IncidentExport): string {
  const { incidents, leaderships, until, nameOf } = report;
  const causes = causesOf(report);
  const gaps = incidents.filter(({ type }) => type === "gap");

  const rows = [
    ...incidents.map((incident) => ({
      begin: incident.begin,
      end: incident.end,
      type: incident.type,
      lasted: lengthOf(incident, incident.type === "gap" ? [] : gaps, until),
      ...rowOf(incident, report),
      cause: causes.get(incident) ?? "",
    })),
    ...leaderships.map(({ uuid, begin, end }) => ({
      begin,
      end,
      type: "tenure",
      lasted: lengthOf({ begin, end }, gaps, until),
      title: `${nameOf(uuid)} led`,
      sentence: "",
      cause: "",
    })),
  ].toSorted((a, b) => a.begin - b.begin);

  const lines = rows.map(({ type, begin, end, lasted: span, title, sentence, cause }) =>
    [
      type,
      ms(begin),
      end === undefined ? "" : ms(end),
      span === undefined ? "" : ms(span),
      cell(title),
      cell(sentence),
      report.dateAt(begin) ?? "",
      cell(cause),
    ].join(","),
  );

  return [COLUMNS.join(","), ...lines, ""].join("\r\n");
}

export function reportJson(report: IncidentExport): string {
  const { source, from, until, incidents, leaderships, nameOf } = report;
  const figures = incidentFigures(incidents, from, until);
  const gaps = incidents.filter(({ type }) => type === "gap");
  const causes = causesOf(report);

  const json = {
    format: "raftglass-report",
    version: 1,
    source: displayText(source, 200),
    observed: true,
    fromMs: round(from),
    untilMs: round(until),
    figures: { ...figures, tenures: leadershipFigures(leaderships, until, figures.watched, gaps) },
    episodes: incidents.map((incident) => ({
      ...incident,
      // Leave out these fields: `seq` means nothing to a reader, and `cause` sums up the others.
      seq: undefined,
      explanations: undefined,
      violation: undefined,
      ...rowOf(incident, report),
      beginTime: report.dateAt(incident.begin),
      cause: causes.get(incident),
    })),
    tenures: leaderships.map((leadership) => ({
      ...leadership,
      // The incidents tell this, and the exported fields stay as they are.
      deposedBy: undefined,
      name: nameOf(leadership.uuid),
      beginTime: report.dateAt(leadership.begin),
    })),
  };

  return `${JSON.stringify(json, undefined, 2)}\n`;
}

/** How long something was seen to last. Undefined if its end was heard late. */
function lengthOf(
  {
    begin,
    end,
    earliestEnd,
  }: Pick<Incident, "begin" | "earliestEnd"> & { readonly end?: Instant | undefined },
  gaps: readonly Incident[],
  until: Instant,
): number | undefined {
  if (earliestEnd !== undefined) return undefined;
  const silence = findSilenceAt(end ?? until, gaps);
  if (silence === undefined) return Math.max(0, (end ?? until) - begin);
  return end === undefined && begin < silence.begin ? silence.begin - begin : undefined;
}

function rowOf(incident: Incident, report: IncidentExport): { title: string; sentence: string } {
  const { title, sentence } = incidentRow(incident, { ...report, now: report.until });
  return { title, sentence: withCaveat(sentence, incident) };
}

function withCaveat(sentence: string, incident: Incident): string {
  return `${sentence} ${heardLateText(incident)}`.trim();
}

/** Maps each incident to the sentence on its episode's card, which is exported as its cause. */
function causesOf({
  incidents,
  until: now,
  nameOf,
  lossesOf,
  episodes = episodesOf(incidents),
}: IncidentExport) {
  const causes = new Map<Incident, string>();
  for (const episode of episodes) {
    const sentence = withCaveat(episodeSentence(episode, { now, nameOf, lossesOf }), episode.cause);
    for (const incident of episode.incidents) causes.set(incident, sentence);
  }
  return causes;
}

function ms(value: number): string {
  return String(round(value));
}

function round(value: number): number {
  return Math.round(value * 1_000) / 1_000;
}

/** Matches text that a spreadsheet would run as a formula. A node's name could be such a text. */
const FORMULA = /^[=+\-@\t\r]/;

function cell(text: string): string {
  const safe = FORMULA.test(text) ? `'${text}` : text;
  return `"${safe.replaceAll('"', '""')}"`;
}
