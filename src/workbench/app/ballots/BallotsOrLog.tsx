/** The pane beside the graph, in which the ballot table takes turns with the replicated log. */
import type { ReactNode } from "react";
import { LogPane } from "../replicated-log/LogPane.tsx";
import { BallotsForLog, VerdictsBelowLog } from "./BallotPane.tsx";
import type { Turn } from "./ballots-turn.ts";
import { ballotText } from "./ballots.text.ts";

const STAND_IN = {
  title: ballotText.title,
  render: (sideEnds: readonly string[]): ReactNode => <BallotsForLog sideEnds={sideEnds} />,
};

export function BallotsOrLog({ turn }: { turn: Turn }) {
  return (
    <LogPane standIn={turn === "ballots" ? STAND_IN : undefined}>
      {turn === "verdicts" && <VerdictsBelowLog />}
    </LogPane>
  );
}
