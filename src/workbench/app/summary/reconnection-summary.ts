/** The sentence about what a new connection has shown to be different. */
import { gapMembersText } from "#workbench/core/history/detect/incidents/index.ts";
import type { Situation } from "#workbench/core/stream/analysis/index.ts";
import { shortLabel } from "../ui/controls/index.ts";
import type { AppState } from "../store/index.ts";
import { FRESH_MS } from "./reading-time.ts";
import { findGapChanges } from "./recent-past.ts";
import { type SummarySentence, sentences, summaryText as text } from "./summary.text.ts";

/** Says who leads after a reconnection, and who came or went. That follows what is wrong. */
export function withReconnection(
  { session }: AppState,
  { at: now, cluster, kind, subjects: [leader] = [] }: Situation,
  news: SummarySentence | undefined,
): SummarySentence | undefined {
  const changes = session && findGapChanges(session, now - FRESH_MS, now);
  if (changes === undefined) return news;

  const members = gapMembersText(changes);
  const name = kind === "led" && leader && shortLabel(cluster, leader.uuid);
  if (!name) return news && { ...news, rest: sentences(news.rest, members) };

  const lead = (changes.leader === leader.uuid ? text.leadsNow : text.stillLeads)(name);
  if (news === undefined || news.claims?.election) return { lead, rest: members };
  return { ...news, rest: sentences(news.rest, lead, members) };
}
