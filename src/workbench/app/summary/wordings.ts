/** Shortens the summary's sentence in steps, each of which is true and whole. */
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import { type SummarySentence, sentences, summaryText as text } from "./summary.text.ts";

type Wording = Pick<SummarySentence, "lead" | "rest">;

/** No row holds more sentences than this, however many a source's text has. */
const SENTENCES_LIMIT = 8;

/** Matches a quotation, a remark in brackets, or the end of a sentence outside of them. */
const BOUNDARY = /“[^”]*”|\([^)]*\)|(?<end>[.?!](?= |$))/g;

/**
 * The ways to say a sentence, in the order in which they are tried: whole, with brief caveats,
 * without its last sentences, as its gist, and as the header says it. The lead is never divided,
 * and every wording that claims anything keeps the caveats. `names` are those of the members.
 *
 * For example, “c is down. The cluster tolerates no more failures.” becomes “c is down.”, then
 * “a leads. See Incidents for more.”, and at last “See Incidents for more.”
 */
export function listWordings(
  { lead, rest, gist, caveats = [] }: SummarySentence,
  { headline, remark, problem }: Pick<ExplainedLine, "headline" | "remark" | "problem">,
  names: ReadonlySet<string>,
): readonly Wording[] {
  const details = caveats.reduce((left, { full }) => left.replace(full, "").trim(), rest);
  const briefs = caveats.map(({ full, brief }) => (brief.length < full.length ? brief : full));

  // A lead such as “b was elected” needs the first sentence of the details to be complete.
  const isLeadWhole = /(?:^|[.?!…])$/.test(lead);
  const ends = [...(isLeadWhole ? [0] : []), ...findSentenceEnds(details, names)];
  const shortened = ends
    .toReversed()
    .map((end) => ({ lead, rest: sentences(details.slice(0, end), ...briefs) }));

  const pointer = problem ? text.seeProblem : text.seeMore;
  return [
    { lead, rest },
    ...shortened,
    ...(gist === undefined ? [] : [{ lead: gist, rest: sentences(...briefs) }]),
    { lead: text.headline(headline, remark), rest: sentences(...briefs, pointer) },
    { lead: pointer, rest: "" },
  ];
}

/** The offsets at which sentences end. A full stop in a name, such as “St. Paul”, ends none. */
function findSentenceEnds(words: string, names: ReadonlySet<string>): readonly number[] {
  const masked = [...names]
    .filter((name) => /[.?!]/.test(name))
    .reduce((all, name) => all.replaceAll(name, "_".repeat(name.length)), words);

  return [...masked.matchAll(BOUNDARY)]
    .filter(({ groups }) => groups?.["end"] !== undefined)
    .slice(0, SENTENCES_LIMIT)
    .map(({ index }) => index + 1);
}

export function wordsOf({ lead, rest }: Wording): string {
  return `${lead} ${rest}`.trim();
}
