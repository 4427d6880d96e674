/**
 * Feeds a stream's notes and events to the detectors, and what they have found to the account. The
 * commands call it as each message comes. The page calls it later, from its event log, because it
 * must be able to start again when a simulation is rewound.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Note } from "#viewer/core/event-log/index.ts";
import type { Absence, Incident } from "../detect/incidents/index.ts";
import { type ElectionEvent, HistoryBuilder } from "../detect/tracks/history-builder.ts";
import { type Account, type AccountSources, accountOf, lossRule } from "../explain/index.ts";

export class HistoryFeed {
  readonly builder: HistoryBuilder;

  constructor(onIncident?: (incident: Incident) => void) {
    this.builder = new HistoryBuilder(lossRule(), onIncident);
  }

  get absences(): readonly Absence[] {
    const { absences, silences } = this.builder;
    return absences.list.map((absence) => silences.withBounds(absence));
  }

  /** `seq` orders the incidents that begin together. */
  addNote(note: Note, seq: number): void {
    if (note.type === "request") return;
    if (note.type === "change") {
      this.builder.change(seq, note.change);
    } else if (note.behindSince !== undefined) {
      this.builder.lag(note.behindSince, note.at, note.isOver === true);
    } else if (note.silentSince !== undefined) {
      this.builder.silence(seq, note.silentSince, note.at, note.pause);
    } else {
      this.builder.connection(seq, note.at, note.state, note.knownUntil, note.isReload);
    }
  }

  /** Unless an event belongs to an election, only its time matters. */
  addEvent(at: Instant, ofElection: ElectionEvent | undefined): void {
    this.builder.arrive(at);
    if (ofElection !== undefined) this.builder.election(at, ofElection);
  }

  account(sources: Omit<AccountSources, "absences" | "silences">): Account {
    return accountOf({ ...sources, absences: this.absences, silences: this.builder.silences });
  }
}
