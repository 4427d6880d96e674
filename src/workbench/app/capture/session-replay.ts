/** Plays an earlier session into the page again. A long one takes many slices, and shows progress. */
import { type Instant, START, sumOf } from "#viewer/core/base/index.ts";
import { UNSTAMPED_LIMIT, lastStampIn } from "#workbench/core/stream/merge/missed-past.ts";
import { LINE, readDelay } from "#workbench/core/stream/recording/index.ts";
import { type LoadingTask, startLoading } from "../files/open/loading-progress.ts";
import type { ReplayEnd, Sink } from "../sources/index.ts";
import type { BrowserEnvironment } from "#viewer/app/socket/index.ts";
import { type AppStore, type Session, sessionHistory } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import type { ResumePoint } from "./resume-point.ts";
import { captureText } from "./capture.text.ts";
import { type EarlierSession, ROUNDING_MS } from "./earlier-session.ts";
import { checkPostponedRules } from "./postponed-rules.ts";
import type { RecordedLine } from "./recorded-line.ts";
import { holdsFrame } from "./saved-lines.ts";
import { TimeSlices } from "./time-slices.ts";

/** A quicker replay shows no progress, which would only flash. */
const PROGRESS_AFTER_MS = 300;
/** A gap is a reload's if it begins this close to one. Lines before a hole are dated less exactly. */
const SAME_GAP_MS = 50;
const HISTORY_EVERY_LINES = 1_000;
const LOST = { type: "offline", reason: "lost", attempt: 1 } as const;

interface ReplayDeps {
  readonly store: AppStore;
  readonly clock: Pick<BrowserEnvironment, "now" | "timer">;
  readonly session: Session | undefined;
  readonly sink: Sink;
  readonly resumePoint: ResumePoint;
  readonly earlier: EarlierSession;
  /** Converts an instant of the resume point to this page's. */
  readonly moved: (at: Instant) => Instant;
}

export class SessionReplay {
  readonly #deps: ReplayDeps;
  readonly #switches: Instant[];
  #loading: LoadingTask | undefined;
  #isLost = false;
  #isClosed = false;

  constructor(deps: ReplayDeps) {
    this.#deps = deps;
    this.#switches = [...deps.resumePoint.switches];
  }

  readonly close = (): void => {
    this.#isClosed = true;
    this.#loading?.end();
  };

  /** Calls `onEnd` unless it is closed. If the viewer stops it, the rest of the past becomes a gap. */
  async run(onEnd: (end: ReplayEnd) => void): Promise<void> {
    const { clock, sink, earlier, session } = this.#deps;
    const slices = new TimeSlices(() => clock.now());
    const progressAt = clock.now() + PROGRESS_AFTER_MS;
    let played = 0;
    let read = 0;
    let letters = 0;
    session?.ruleWatch?.postpone();
    sink.onStatus({ type: "open", at: START });

    try {
      for (const line of earlier.lines) {
        this.#play(line);
        played += 1;
        letters += line.text.length;

        // Changes of one instant are judged together, so no slice ends between them.
        if (!slices.isUsedUp || earlier.lines[played]?.at === line.at) continue;
        if (session !== undefined && played - read >= HISTORY_EVERY_LINES) {
          catchUp(session);
          read = played;
        }

        if (clock.now() >= progressAt) {
          this.#showProgress(letters);
          letters = 0;
        }

        await slices.next();
        if (this.#isClosed || this.#loading?.signal.aborted === true) break;
      }

      if (session !== undefined && read > 0) {
        // The cards are cached, so they can be worked out in a task before the one that renders them.
        // oxlint-disable-next-line typescript/no-meaningless-void-operator -- the getter does the work
        void sessionHistory(session).cards;
        await slices.next();
      }
    } finally {
      this.#loading?.end();
      if (!this.#isClosed) onEnd(this.#endAfter(played));
      // The page connects and draws first, because the rules would add a quarter to the wait.
      if (session !== undefined) void checkPostponedRules(session, slices, () => this.#isClosed);
    }

    // Render the panels in this task. Otherwise they would share one with the graph's first picture.
    if (!this.#isClosed) session?.showLive();
  }

  #showProgress(letters: number): void {
    const { store, clock, earlier } = this.#deps;
    this.#loading ??= startLoading(store, clock, captureText.past.title);
    this.#loading.totalBytes ??= sumOf(earlier.lines.map(({ text }) => text.length));
    this.#loading.addBytes(letters);
  }

  #endAfter(played: number): ReplayEnd {
    const { earlier, moved } = this.#deps;
    const last = earlier.lines
      .slice(Math.max(0, played - UNSTAMPED_LIMIT), played)
      .map(({ at, text }) => ({ at: moved(at), wire: text }));
    const lastLineAt = last.at(-1)?.at ?? START;
    const until = played === earlier.lines.length ? moved(earlier.until) : lastLineAt;
    return { until, lastLineAt, lastStamp: lastStampIn(last) };
  }

  /** Tells the sink what the earlier page's was told. */
  #play(line: RecordedLine): void {
    const { sink, resumePoint, moved } = this.#deps;
    const at = moved(line.at);
    while ((this.#switches[0] ?? Infinity) <= line.at + ROUNDING_MS) {
      this.#switches.shift();
      sink.onSwitch?.(at);
    }

    if (holdsFrame(line)) sink.onFrame({ at, wire: line.text });
    const delay = line.kind === LINE.delay ? readDelay(line.text, at) : undefined;
    if (delay !== undefined) sink.onDelay?.(delay);
    if (line.kind !== LINE.gap) return;

    if (line.text !== "lost") {
      // The lines may begin in the middle of a gap.
      if (!this.#isLost) sink.onStatus({ ...LOST, at: sink.knownUntil?.() ?? at });
      sink.onStatus({ type: "open", at });
    } else if (resumePoint.reloads.some((begin) => Math.abs(begin - line.at) <= SAME_GAP_MS)) {
      sink.onStatus({ type: "connecting", at, attempt: 1, isReload: true });
    } else {
      sink.onStatus({ ...LOST, at });
    }

    this.#isLost = line.text === "lost";
  }
}

/** Has the history and the logs read what is new, or the first picture would have to read it all. */
function catchUp(session: Session): void {
  sessionHistory(session);
  replicatedLogOf(session).logsAt(session.liveTime());
}
