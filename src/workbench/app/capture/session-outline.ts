/** Follows a live session, and keeps what its resume point needs besides the saved lines. */
import type { Instant } from "#viewer/core/base/index.ts";
import { KeptPast } from "#workbench/core/stream/merge/index.ts";
import { type Message, decode, redactFrame } from "#viewer/core/protocol/index.ts";
import { type SourceStatus, isFailedAttempt } from "#viewer/app/socket/index.ts";
import { type Session, type TimeMarker, exporterUrls } from "../store/index.ts";
import type { ResumePoint } from "./resume-point.ts";
import { liveKeyframe } from "./recorded-line.ts";
import type { SessionWriter } from "./session-writer.ts";

/** The most switches, and the most reloads, that are remembered. */
const INSTANTS_LIMIT = 1_000;
/** The most unsaved characters that a resume point takes, since the tab's storage is small. */
const UNSAVED_LIMIT = 1_000_000;

export class SessionOutline {
  readonly session: Session;
  readonly #elections = new KeptPast({ keepsPlain: true });
  #markers: readonly TimeMarker[] = [];
  #switches: Instant[] = [];
  #reloads: Instant[] = [];
  #isOpen = true;
  /** The newest reload has neither connected nor failed yet. */
  #isReloading = false;

  /** Begins at `at`, with the cluster as it is known now. */
  constructor(session: Session, at: Instant) {
    this.session = session;
    for (const state of messagesIn(liveKeyframe(session))) this.add(state, at);
  }

  add(message: Message, at: Instant): void {
    this.#elections.add(message, at);
  }

  onStatus(status: SourceStatus): void {
    const wasOpen = this.#isOpen;
    this.#isOpen = status.type === "open";
    if (wasOpen && !this.#isOpen) this.#elections.interrupt();

    if (wasOpen && "isReload" in status) {
      this.#reloads = [...this.#reloads, status.at].slice(-INSTANTS_LIMIT);
      this.#isReloading = true;
    } else if (this.#isReloading && isFailedAttempt(status)) {
      this.#reloads.pop();
      this.#isReloading = false;
    } else if (this.#isOpen) {
      this.#isReloading = false;
    }
  }

  onSwitch(at: Instant): void {
    this.#switches = [...this.#switches, at].slice(-INSTANTS_LIMIT);
  }

  setMarkers(markers: readonly TimeMarker[]): void {
    this.#markers = markers;
  }

  /** Undefined while no member is known. */
  resumePoint(writer: SessionWriter, unixTime: number): ResumePoint | undefined {
    const { session } = this;
    const { status, lastFrameAt, known } = session.journal.streamState;
    if (known.nodes.size === 0 || lastFrameAt === undefined) return undefined;

    const now = session.liveTime();
    return {
      id: writer.id,
      urls: [...exporterUrls(session)],
      start: unixTime - now,
      until: status?.type === "open" ? now : lastFrameAt,
      end: writer.end(UNSAVED_LIMIT),
      elections: this.#elections.frames().map(({ at, wire }) => ({ at, wire: redactFrame(wire) })),
      switches: this.#switches,
      reloads: this.#reloads,
      markers: [...this.#markers],
    };
  }
}

function messagesIn(wire: string | undefined): readonly Message[] {
  return wire === undefined ? [] : decode(wire).flatMap((each) => (each.ok ? each.value : []));
}
