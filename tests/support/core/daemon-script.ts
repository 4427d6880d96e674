/** For tests: what one daemon's exporter sends, as a script. Members are letters; times are seconds. */
import type { Message, NodeReport } from "#viewer/core/protocol/index.ts";
import { LocalView } from "#workbench/core/stream/local-view/index.ts";

interface Timed {
  readonly at: number;
  readonly message: Message;
}

/** The times of heartbeats, with both ends. */
export function beats(from: number, until: number, pause = 0.25): readonly number[] {
  const length = Math.floor((until - from) / pause) + 1;
  return Array.from({ length }, (_, index) => from + index * pause);
}

/** A daemon that lists the members at second 0. With an empty `leader`, it names none. */
export function daemon(own: string, leader = "a", members = "abc"): DaemonScript {
  return new DaemonScript(own).lists(0, leader, members);
}

export class DaemonScript {
  readonly #own: string;
  readonly #localView = new LocalView();
  #unread: Timed[] = [];

  constructor(own: string) {
    this.#own = own;
  }

  reports(second: number, message: Message): this {
    this.#unread.push({ at: second * 1_000, message });
    return this;
  }

  lists(second: number, leader: string, members = "abc"): this {
    const nodes = members
      .split("")
      .map((uuid) => this.#node(uuid, uuid === leader ? "leader" : "follower"));
    return this.reports(second, { type: "state", nodes });
  }

  /** Gives each of the members this state. */
  says(second: number, members: string, state: string): this {
    for (const uuid of members) {
      this.reports(second, { type: "nodechange", action: "update", node: this.#node(uuid, state) });
    }
    return this;
  }

  gets(source: string, seconds: readonly number[], details = "heartbeat"): this {
    for (const second of seconds) {
      this.reports(second, { type: "event", source, target: this.#own, details });
    }
    return this;
  }

  sends(target: string, seconds: readonly number[], details = "heartbeat"): this {
    for (const second of seconds) {
      this.reports(second, { type: "event", source: this.#own, target, details });
    }
    return this;
  }

  /** Sends heartbeats that are answered. */
  calls(peer: string, seconds: readonly number[]): this {
    return this.sends(peer, seconds).gets(peer, seconds, "heartbeat-reply");
  }

  /** Takes the messages up to this second out of the script. */
  take(second: number): readonly Timed[] {
    const due = this.#unread.filter(({ at }) => at <= second * 1_000);
    this.#unread = this.#unread.filter(({ at }) => at > second * 1_000);
    return due.toSorted((a, b) => a.at - b.at);
  }

  /** The daemon's local view, once it has read the script up to this second. */
  viewAt(second: number): LocalView {
    for (const { at, message } of this.take(second)) this.#localView.read(message, at);
    return this.#localView;
  }

  #node(uuid: string, state: string): NodeReport {
    return { uuid, state: uuid === this.#own ? `current|${state}` : state };
  }
}
