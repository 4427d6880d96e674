/**
 * Runs the timeline's canvas: its input and its redraws. It draws nothing while nothing would move.
 */
import { type Instant, type Point, instant, clamp } from "#viewer/core/base/index.ts";
import { spanOf } from "#workbench/core/picture/axis/time-window.ts";
import {
  type TimelineScene,
  type TimelineRange,
  composeTimeline,
  createTimelineScene,
  measureTimeline,
  problemUnder,
  instantText,
} from "#workbench/core/picture/timeline/index.ts";
import { onCanvasReset } from "../../browser/index.ts";
import { createTicker, listenToPointer, watchPage } from "#viewer/app/graph/index.ts";
import {
  type CommandTarget,
  type TimelineCommand,
  runCommand,
  listenToTimelineKeys,
} from "./timeline-commands.ts";
import { timelineIntents } from "./timeline-pointer.ts";
import { type TimelineSituation, MovingWindow, LIVE_MS, RedrawInterval } from "./moving-window.ts";
import type { TimelineDeps, TimelineStage, TimelineProps } from "./timeline-interface.ts";
import { isSameRange, timeRangeInView } from "./time-range.ts";
import { createTimelinePainter } from "./timeline-painter.ts";
import {
  type TimelineState,
  createTimelineState,
  renameChosenMarker,
  type TimelineSource,
} from "./timeline-state.ts";
import { type Cluster, type CutName, shortNodeNames } from "#viewer/core/cluster/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";

/** A sleeping timeline wakes up this long after messages arrived. */
const WAKE_MS = 250;
/** How often screen readers get a new description. */
const ARIA_EVERY_MS = 1_000;

export function mountTimeline(
  host: HTMLElement,
  props: TimelineProps,
  deps: TimelineDeps,
): TimelineStage {
  return new MountedTimeline(host, props, deps);
}

class MountedTimeline implements TimelineStage {
  readonly #host: HTMLElement;
  readonly #deps: TimelineDeps;
  readonly #canvas = document.createElement("canvas");
  readonly #painter;
  readonly #page;
  readonly #ticker;
  readonly #scene: TimelineScene = createTimelineScene();
  readonly #window = new MovingWindow(() => this.state);
  readonly #closers: readonly (() => void)[];
  /**
   * The pointer's position. It is kept in pixels, as the instant under it changes when time moves.
   */
  #pointer: Point | undefined;
  readonly #redrawInterval = new RedrawInterval();
  #props: TimelineProps;
  #version = -1;
  #playheadTime: Instant | undefined;
  #describedAt = -Infinity;
  #isWakeScheduled = false;
  readonly #names = new NodeNames();
  frames = 0;

  constructor(host: HTMLElement, props: TimelineProps, deps: TimelineDeps) {
    this.#host = host;
    this.#props = props;
    this.#deps = deps;
    host.append(this.#canvas);
    this.#painter = createTimelinePainter(this.#canvas);

    this.#ticker = createTicker((wall) => {
      this.#frame(wall);
      return false;
    });

    this.#page = watchPage(host, () => this.redraw());
    const intents = timelineIntents({
      scene: this.#scene,
      act: (action) => this.#act(action),
      hover: (at) => {
        this.#pointer = at;
        this.redraw();
      },
      openProblem: (problem) => deps.openProblem(problem),
    });

    const redraw = (): void => this.redraw();
    host.addEventListener("focus", redraw);

    this.#closers = [
      listenToPointer(host, intents, () => this.#page.scale),
      listenToTimelineKeys(host, (command) => this.run(command)),
      () => host.removeEventListener("focus", redraw),
      onCanvasReset(host, redraw),
    ];

    this.redraw();
  }

  update(props: TimelineProps): void {
    const { incident } = props;
    if (incident !== undefined && !isSameRange(incident, this.#props.incident)) {
      this.#window.showRange(incident, this.#situation());
    }
    this.#props = props;
    this.redraw();
  }

  setPlayhead(playheadTime: Instant | undefined): void {
    if (playheadTime !== this.#playheadTime) this.redraw();
    this.#playheadTime = playheadTime;
  }

  setVersion(version: number): void {
    if (version === this.#version || this.#isWakeScheduled) return;
    this.#version = version;
    this.#wake(WAKE_MS);
  }

  run(command: TimelineCommand): void {
    this.#act((target) => runCommand(command, target));
  }

  #act(action: (target: CommandTarget) => void): void {
    const situation = this.#situation();
    action({
      state: this.state,
      window: this.#window.at(situation),
      situation,
      timeRange: this.#timeRange,
      loop: this.#props.loop,
      show: (window, showsAll) => this.#window.set(window, situation.liveTime, showsAll),
      seek: (at) => this.seek(at),
      goLive: () => this.#deps.goLive(),
      setLoop: (loop) => loop !== this.#props.loop && this.#deps.setLoop(loop),
      onChange: () => this.#deps.onChange(),
    });

    this.redraw();
  }

  rename(name: string | undefined): void {
    renameChosenMarker(this.state, name);
    this.#deps.onChange();
    this.redraw();
  }

  instantAt(x: number): number {
    return this.#atOf(x / this.#page.scale);
  }

  get #timeRange(): TimelineRange | undefined {
    const isPast = this.#props.source.playheadTime() !== undefined;
    return this.state.timeRange ?? (isPast ? this.#props.incident : undefined);
  }

  close(): void {
    for (const close of this.#closers) close();
    this.#ticker.close();
    this.#page.close();
    this.#canvas.remove();
  }

  redraw(): void {
    this.#ticker.request();
  }

  get state(): TimelineState {
    const { history, marks, owner } = this.#props.source;
    return owner.getOrCreate(createTimelineState, history, marks);
  }

  #situation(): TimelineSituation {
    const source = this.#props.source;
    const liveTime = source.liveTime();

    return {
      liveTime,
      playheadTime: source.playheadTime(),
      bounds: {
        from: source.begin ?? this.state.timeline.from,
        to: Math.max(liveTime, source.end()),
      },
      columns: measureTimeline(this.#page.size).columns,
      hasNow: source.hasNow,
    };
  }

  #atOf(x: number): number {
    const window = this.#window.at(this.#situation());
    const { left, columns } = measureTimeline(this.#page.size);
    return window.from + ((x - left) / columns) * spanOf(window);
  }

  seek(at: number): void {
    const { bounds } = this.#situation();
    if (at >= bounds.to) {
      this.#deps.goLive();
    } else {
      this.#deps.seek(instant(Math.max(at, bounds.from)));
    }
  }

  #frame(wall: number): void {
    this.#isWakeScheduled = false;
    const { size, pixelRatio, systemTheme, scale } = this.#page;
    if (size.width < 1 || size.height < 1) return;
    if (this.#props.source.isReplaying?.()) return this.#wake(WAKE_MS);

    const state = this.state;
    state.catchUp(this.#props.source);
    const situation = this.#situation();
    const window = this.#window.at(situation);
    const { liveTime, playheadTime } = situation;
    const { source, loop, gaps } = this.#props;
    const timeRange = this.#timeRange;
    const dayShift = source.dayShiftAt?.(instant(liveTime));
    const hover = this.#pointer && this.#atOf(this.#pointer.x);

    composeTimeline(this.#scene, {
      timeline: state.timeline,
      incidents: state.incidents,
      problems: state.problems,
      window,
      size,
      liveTime,
      confirmedTime: source.confirmedTime?.(),
      hasNow: source.hasNow,
      playhead: playheadTime,
      markers: state.markers,
      timeRange,
      loop,
      gaps,
      groups: source.groups,
      hover,
      dayShift,
      ...this.#names.of(source.cluster()),
    });

    const theme = this.#props.theme === "system" ? systemTheme : this.#props.theme;
    this.#painter.resize(size.width, size.height, pixelRatio);
    this.#painter.paint(this.#scene, theme);
    this.frames += 1;

    this.#deps.onDraw({
      source,
      window,
      from: situation.bounds.from,
      liveTime,
      playheadTime,
      theme,
      width: size.width,
      left: this.#scene.left,
      timeRange: timeRangeInView(timeRange, this.#scene, scale),
    });

    const next = this.#redrawInterval.next(wall, window, situation);
    // While live, align the redraws with whole seconds, so that timeline and clock change together.
    const clock = next === LIVE_MS ? liveTime + (dayShift ?? 0) : wall;
    if (next !== undefined) this.#wake(next - (clock % next));
    const pointed = this.#pointer && problemUnder(this.#scene, this.#pointer);
    this.#host.style.cursor = pointed === undefined ? "" : "pointer";
    this.#deps.onHint(
      hover === undefined ? undefined : describeInstant(state, source, hover, liveTime, pointed),
    );

    // While live time runs, update the description for screen readers only every `ARIA_EVERY_MS`.
    if (
      playheadTime === undefined &&
      next !== undefined &&
      wall < this.#describedAt + ARIA_EVERY_MS
    ) {
      return;
    }

    this.#describedAt = wall;
    const text = updateSliderAria(this.#host, state, source, situation);
    this.#deps.onDescribe(playheadTime === undefined ? undefined : text);
  }

  #wake(inMs: number): void {
    this.#isWakeScheduled = true;
    this.#ticker.requestIn(inMs);
  }
}

/** Short names of a cluster's nodes, computed again when the cluster changes. */
class NodeNames {
  #cluster: Cluster | undefined;
  #names = shortNodeNames([]);

  of(cluster: Cluster): { shortNames: ReadonlyMap<string, string>; cutName: CutName } {
    if (cluster !== this.#cluster) this.#names = shortNodeNames(cluster.nodes.values());
    this.#cluster = cluster;
    return { shortNames: this.#names.names, cutName: this.#names.cut };
  }
}

function describeInstant(
  { timeline, incidents, problems }: TimelineState,
  source: TimelineSource,
  at: number,
  liveTime: number,
  pointed?: Problem,
): string {
  const confirmedTime = source.confirmedTime?.() ?? liveTime;
  const { groups, hasNow, history } = source;
  const isUnread = history.silences.wasReadLate(instant(at));
  return instantText(
    timeline,
    incidents,
    at,
    { liveTime, confirmedTime, problems, pointed, groups, hasNow, isUnread },
    source.dayShiftAt?.(instant(at)),
  );
}

/**
 * Updates the ARIA attributes that present the timeline as a slider, whose value is the instant in
 * view. Returns the description of that instant.
 */
function updateSliderAria(
  host: HTMLElement,
  state: TimelineState,
  source: TimelineSource,
  { bounds, playheadTime, liveTime }: TimelineSituation,
): string {
  const at = clamp(playheadTime ?? liveTime, bounds.from, bounds.to);
  const text = describeInstant(state, source, at, liveTime);
  host.setAttribute("aria-valuemin", `${Math.floor(bounds.from)}`);
  host.setAttribute("aria-valuemax", `${Math.ceil(bounds.to)}`);
  host.setAttribute("aria-valuenow", `${Math.round(at)}`);
  host.setAttribute("aria-valuetext", text);
  return text;
}
