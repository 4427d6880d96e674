/** For tests: a browser whose clock, chance, network and user the test controls. */
import { DELAY_TICK_MS, OwnDelay } from "#viewer/core/base/index.ts";
import type { ExporterLink } from "#viewer/core/relay/index.ts";
import type { PageLocation } from "#viewer/app/socket/address-space.ts";
import {
  type BrowserEnvironment,
  type LocalNetworkPermission,
  type SocketHandlers,
  type TimeSpan,
  binaryFrameError,
} from "#viewer/app/socket/environment.ts";
import type { Close } from "#viewer/app/socket/index.ts";

export class FakeSocket {
  state: "connecting" | "open" | "closed" = "connecting";
  readonly url: string;
  readonly #handlers: SocketHandlers;

  constructor(url: string, handlers: SocketHandlers) {
    this.url = url;
    this.#handlers = handlers;
  }

  accept(link?: ExporterLink): void {
    if (this.state !== "connecting") return;
    this.state = "open";
    this.#handlers.onOpen(link);
  }

  send(wire: string): void {
    if (this.state === "open") this.#handlers.onText(wire);
  }

  /** Reports, as a relay does, how its own connection to the exporter is. */
  reportLink(link: ExporterLink): void {
    if (this.state === "open") this.#handlers.onExporterLink?.(link);
  }

  sendBytes(...bytes: number[]): void {
    if (this.state === "open") this.#refuse(new Uint8Array(bytes).buffer);
  }

  #refuse(buffer: ArrayBuffer): void {
    this.#handlers.onRefusal(binaryFrameError(buffer), buffer.byteLength, buffer);
  }

  /** Closes from the other side; browsers report 1006 for every end without a handshake. */
  close(code = 1_006, closeText = ""): void {
    if (this.state === "closed") return;
    this.state = "closed";
    this.#handlers.onClose({ code, isClean: code !== 1_006, closeText });
  }

  /** Closes from our side: no handler is called any more. */
  drop(): void {
    this.state = "closed";
  }
}

interface Timer {
  at: number;
  readonly fire: () => void;
}

export class FakeEnvironment implements BrowserEnvironment {
  page: PageLocation = { protocol: "http:", hostname: "127.0.0.1" };
  time = 1_000;
  chance = 0.5;
  online = true;
  hidden = false;
  /** False for a page that has something to do while it is hidden, such as raising alarms. */
  mayRest = true;
  answersHttp = false;
  permission: LocalNetworkPermission = "unknown";
  /** Probes and permission requests stay unanswered. */
  neverAnswers = false;
  /** The browser throws instead of opening a socket. */
  throws = false;
  readonly sockets: FakeSocket[] = [];
  readonly timers = new Set<Timer>();
  readonly sleeps: TimeSpan[] = [];
  /** Frames have come faster than the page reads them since this time. */
  overloadedSince: number | undefined;
  readonly probes: string[] = [];
  /** The members to which the real environment would send the token of the page's server. */
  peers: readonly string[] = [];
  /** Sockets that were opened while the page was hidden. */
  attemptsWhileHidden = 0;
  mostSocketsAtOnce = 0;
  readonly delay = new OwnDelay(() => this.time);
  /** Off by default, because many tests jump to a later `time` without meaning a stall. */
  measuresDelay = false;
  readonly #listeners = new Map<string, Set<() => void>>();

  now(): number {
    return this.time;
  }

  unixTime(): number {
    return 1_764_060_000_000 + this.time;
  }

  random(): number {
    return this.chance;
  }

  timer(milliseconds: number, fire: () => void): Close {
    const timer = { at: this.time + Math.max(0, milliseconds), fire };
    this.timers.add(timer);
    return () => this.timers.delete(timer);
  }

  measureDelay(): Close {
    let cancel: Close | undefined;
    const tick = (): void => {
      this.delay.tick();
      cancel = this.timer(DELAY_TICK_MS, tick);
    };
    if (this.measuresDelay) tick();
    return () => cancel?.();
  }

  findOverload(): TimeSpan | undefined {
    const from = this.overloadedSince;
    return from === undefined ? undefined : { from, to: this.time };
  }

  openSocket(url: string, handlers: SocketHandlers): Close {
    if (this.isHidden()) this.attemptsWhileHidden += 1;
    if (this.throws) throw new Error("SecurityError");
    const socket = new FakeSocket(url, handlers);
    this.sockets.push(socket);
    this.mostSocketsAtOnce = Math.max(this.mostSocketsAtOnce, this.alive.length);
    return () => socket.drop();
  }

  addPeers(urls: readonly string[]): void {
    this.peers = urls;
  }

  isOnline(): boolean {
    return this.online;
  }

  isHidden(): boolean {
    return this.hidden && this.mayRest;
  }

  on(change: string, listener: () => void): Close {
    const listeners = this.#listeners.get(change) ?? new Set();
    this.#listeners.set(change, listeners.add(listener));
    return () => listeners.delete(listener);
  }

  probe(url: string, answer: (answered: boolean) => void): Close {
    this.probes.push(url);
    return this.neverAnswers ? () => undefined : this.timer(5, () => answer(this.answersHttp));
  }

  localNetworkPermission(_: unknown, answer: (state: LocalNetworkPermission) => void): Close {
    return this.neverAnswers ? () => undefined : this.timer(1, () => answer(this.permission));
  }

  /** Lets time pass, and fires the timers that are due in their order. */
  pass(milliseconds: number): void {
    const until = this.time + milliseconds;
    this.fireDueBy(until);
    this.time = until;
  }

  /** Fires the timers that are due by this time. In a page that is behind, it lies in the past. */
  fireDueBy(until: number): void {
    for (let fired = 0; fired < 100_000; fired++) {
      const due = [...this.timers].filter(({ at }) => at <= until);
      const next = due.reduce<Timer | undefined>(
        (soonest, timer) => (soonest === undefined || timer.at < soonest.at ? timer : soonest),
        undefined,
      );
      if (next === undefined) break;
      this.timers.delete(next);
      this.time = Math.max(this.time, next.at);
      next.fire();
    }
  }

  /** The machine sleeps, or its clock is set forward: time passes, but not for the timers. */
  sleep(milliseconds: number): void {
    this.sleeps.push({ from: this.time, to: this.time + milliseconds });
    this.time += milliseconds;
    for (const timer of this.timers) timer.at += milliseconds;
  }

  show(visible: boolean): void {
    if (this.hidden === !visible) return;
    this.hidden = !visible;
    this.#notify(visible ? "visible" : "hidden");
  }

  connectNetwork(online: boolean): void {
    if (this.online === online) return;
    this.online = online;
    this.#notify(online ? "online" : "offline");
  }

  get alive(): FakeSocket[] {
    return this.sockets.filter(({ state }) => state !== "closed");
  }

  /** The newest socket. */
  get socket(): FakeSocket {
    const socket = this.sockets.at(-1);
    if (socket === undefined) throw new Error("no socket was opened");
    return socket;
  }

  get listeners(): number {
    return [...this.#listeners.values()].reduce((sum, { size }) => sum + size, 0);
  }

  #notify(type: string): void {
    for (const listener of this.#listeners.get(type) ?? []) listener();
  }
}
