/** Where a link to an election opens, the sentence tells that election, whatever else is news. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { AppState, Session } from "../store/index.ts";
import { describeElection } from "./election-summary.ts";
import type { SummarySentence } from "./summary.text.ts";

let opening: { readonly name: Session["name"]; readonly at: Instant } | undefined;

export function openOnElection({ name }: Session, at: Instant): void {
  opening = { name, at };
}

export function withOpeningElection(
  told: SummarySentence,
  state: AppState,
  now: Instant,
): SummarySentence {
  const isOpening = now === opening?.at && state.session?.name === opening.name;
  const isTold = told.election === "first" && (told.entry ?? told.request) === undefined;
  const sentence = isOpening && !isTold ? describeElection(state, now) : undefined;
  if (sentence === undefined) return told;

  const { lead, rest, election } = sentence;
  return { lead, rest, election: "first", claims: { election } };
}
