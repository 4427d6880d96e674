/** For tests: opens recordings with a few roles as the page does, under a fake clock. */
import { createOpener } from "#shell/open/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { createLineWriter, headerLine } from "#workbench/core/stream/recording/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { StoredRecording } from "#workbench/app/files/open/index.ts";
import { FakeEnvironment } from "./fake-environment.ts";
import {
  type Actions,
  type Session,
  type PaneApp,
  type SourceName,
  type AppStore,
  createAppStore,
  Attachments,
} from "#workbench/app/store/index.ts";
import { RecordingPair } from "#workbench/app/compare/side-by-side/pair.ts";
import { Inbox } from "#workbench/app/store/inbox.ts";

export const NOON = 1_764_072_000_000;

export type RolesAt = readonly [at: number, ...states: string[]];

/** A recording of a cluster that changes to these roles; the first node is `n1`. */
export function recording(
  start: number | undefined,
  roles: readonly RolesAt[],
  prefix = "n",
): string {
  const write = createLineWriter();
  const lines = roles.map(([at, ...states]) => {
    const nodes = states.map((state, index) => ({
      uuid: `${prefix}${index + 1}`,
      commonName: `${prefix}${index + 1}`,
      state,
    }));
    return write(instant(at), "f", JSON.stringify({ type: "state", data: { nodes } }));
  });

  return headerLine(start === undefined ? {} : { start }) + lines.join("");
}

/** A pane that opens recordings as the page does. */
export function createPaneFixture() {
  const store = createAppStore();
  const environment = new FakeEnvironment();

  const openings = createOpener({
    store,
    environment,
    controller: {
      open(name, source, extras) {
        const eventLog = createEventLog();
        const inbox = new Inbox({ eventLog, store, onArrival: () => undefined });
        const opened = source.open(inbox);

        const session: Session = {
          name,
          eventLog,
          fullEventLog: eventLog,
          journal: inbox.journal,
          playheadTime: () => opened.now(),
          liveTime: () => opened.now(),
          ...extras,
          showLive: () => undefined,
          attachments: new Attachments(),
          setTap: () => undefined,
          retry: () => undefined,
        };

        store.getState().showSession(session);
      },
    },
    visit: { approvedUrl: undefined },
    showInAddress: () => undefined,
    rememberApproved: () => undefined,
  });

  const actions = {} as Actions;
  const side: PaneApp = { store, actions, graph: {} as PaneApp["graph"] };

  return {
    side,
    store,
    async open(text: string) {
      await openings.openFile("a recording", text);
      environment.pass(1_000);
      const { session } = store.getState();
      if (session === undefined) throw new Error("it was not opened");
      return session;
    },
    leave: () => store.getState().clearSession(),
  };
}

/** Animation frames on request. */
export class FakeTicker {
  frame: () => boolean = () => false;
  now = 5_000;
  isWanted = false;
  isClosed = false;
  #wakesAt = Infinity;

  readonly make = (frame: () => boolean) => {
    this.frame = frame;
    return {
      request: () => {
        this.isWanted = true;
      },
      requestIn: (ms: number) => {
        this.#wakesAt = this.now + ms;
      },
      isAsleep: false,
      close: () => {
        this.isClosed = true;
      },
    };
  };

  /** What a pair needs to run on this clock. */
  timers(slices = new FakeScheduler()) {
    return { now: () => this.now, makeTicker: this.make, slices };
  }

  /** Runs the browser's animation frames for so long. */
  pass(ms: number, every = 16): void {
    for (const end = this.now + ms; this.now < end;) {
      this.now = Math.min(end, this.now + every);
      if (!this.isWanted && this.now < this.#wakesAt) continue;
      this.#wakesAt = Infinity;
      this.isWanted = this.frame();
    }
  }
}

/** Runs slices on request; each reading of the clock takes `lookMs`. */
export class FakeScheduler {
  readonly #lookMs: number;
  #now = 0;
  #next: (() => void) | undefined;

  constructor(lookMs = 1 / 16) {
    this.#lookMs = lookMs;
  }

  readonly now = (): number => {
    this.#now += this.#lookMs;
    return this.#now;
  };

  readonly later = (act: () => void): (() => void) => {
    this.#next = act;
    return () => {
      this.#next = undefined;
    };
  };

  get isWaiting(): boolean {
    return this.#next !== undefined;
  }

  /** Runs one slice. */
  pass(): void {
    const act = this.#next;
    this.#next = undefined;
    act?.();
  }
}

/** A recording that grows only when the test sends something. */
export function createSlowRecording(store: AppStore, start?: number) {
  const eventLog = createEventLog();
  const inbox = new Inbox({ eventLog, store, onArrival: () => undefined });
  let present = instant(0);
  const name: SourceName = { type: "recording", title: "slow" };
  const stored = new StoredRecording(() => new Blob());
  stored.start = start;
  inbox.onStatus({ type: "open", at: present });

  const session: Session = {
    name,
    eventLog,
    fullEventLog: eventLog,
    journal: inbox.journal,
    playheadTime: () => instant(0),
    liveTime: () => present,
    recording: stored,
    showLive: () => undefined,
    attachments: new Attachments(),
    setTap: () => undefined,
    retry: () => undefined,
  };

  return {
    session,
    receive: (at: number): void => {
      present = instant(at);
      const nodes = [{ uuid: "n1", state: "leader" }];
      inbox.onFrame({ at: present, wire: JSON.stringify({ type: "state", data: { nodes } }) });
    },
    end: () => inbox.onStatus({ type: "ended", at: present }),
  };
}

/** What is shown of both recordings, and what the transport shows. */
export function stateOf(pair: RecordingPair) {
  const { time, markers } = pair.store.getState();
  return { ...time, markers, ...pair.state.getState() };
}

export async function openPair(a: string, b?: string, slices = new FakeScheduler()) {
  const one = createPaneFixture();
  const other = createPaneFixture();
  const session = await one.open(a);
  session.playhead?.seek(instant(0));
  const ticker = new FakeTicker();
  const pair = new RecordingPair([one.side, other.side], session, ticker.timers(slices));
  pair.open();
  if (b !== undefined) await other.open(b);
  ticker.pass(16);

  const pictureOf = (side: typeof one) => {
    const { session: now, greyed, cluster, time } = side.store.getState();
    return { at: now?.playheadTime() ?? NaN, isPaused: now?.isPaused?.(), greyed, cluster, time };
  };

  return {
    pair,
    ticker,
    slices,
    one,
    other,
    state: () => stateOf(pair),
    a: () => pictureOf(one),
    b: () => pictureOf(other),
  };
}
