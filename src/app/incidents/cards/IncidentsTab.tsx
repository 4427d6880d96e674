/** The first panel: what happened and why, newest first, and how often. */
import type { Session } from "../../store/index.ts";
import { incidentsText } from "../incidents.text.ts";
import { ConnectionCard } from "../alarms/index.ts";
import { useAppStore } from "../../ui/page/index.ts";
import { CardList } from "./CardList.tsx";
import { LeaderFigures } from "./LeaderFigures.tsx";
import { GapNotes, LogGroups } from "../../logs/lazy-panel.ts";

export function IncidentsTab() {
  const session = useAppStore((state) => state.session);
  return session === undefined ? null : <Incidents session={session} />;
}

function Incidents({ session }: { session: Session }) {
  const { logs } = session;
  return (
    <>
      <div className="pane cards" role="region" aria-label={incidentsText.title} tabIndex={0}>
        {/* That logs end is no news. */}
        {logs === undefined ? <ConnectionCard /> : <LogGroups logs={logs} />}
        <CardList session={session} />
        {logs !== undefined && <GapNotes logs={logs} />}
      </div>
      {!logs?.overview && !session.journal.observer.cluster.origin?.status?.headline && (
        <LeaderFigures session={session} />
      )}
    </>
  );
}
