/** Every state that each simulated member has had, with a vector clock. */
import {
  type FactListener,
  type Host,
  type World,
  heldLog,
} from "#classroom/core/simulation/index.ts";
import { entryOf } from "#viewer/core/base/index.ts";
import { type Member, isEntry, isVoid } from "./screen.ts";

interface TrueState {
  readonly role: string;
  readonly term: number;
  readonly log: readonly number[];
  readonly commit: number;
  readonly value: string;
  readonly clock: readonly number[];
}

const PARTS: Readonly<Record<string, (drawn: Member, state: TrueState) => boolean>> = {
  role: ({ role, term }, state) => role === state.role && (term ?? state.term) === state.term,
  log: ({ cells }, { log }) =>
    cells.every((cell) =>
      isVoid(cell)
        ? cell.first > log.length
        : !isEntry(cell) || (log[cell.last - 1] ?? 0) === (cell.term ?? log[cell.last - 1]),
    ),
  mark: (drawn, { commit, role }) =>
    role === "inactive" || drawn.cells.every(({ last, hasMark }) => hasMark === (last === commit)),
  value: ({ value }, state) => (value ?? state.value) === state.value,
};

const fits = (drawn: Member, state: TrueState, parts = Object.keys(PARTS)): boolean =>
  parts.every((part) => PARTS[part]!(drawn, state));

export class Truth {
  /** The packet that each record of the event log reports. */
  readonly packets = new Map<number, string>();
  readonly #states = new Map<string, TrueState[]>();
  readonly #sentAt = new WeakMap<object, readonly number[]>();
  readonly #lost = new Set<string>();

  constructor(world: World) {
    for (const host of world.hosts) this.#note(host, world);
  }

  readonly onFact: FactListener = (fact, world) => {
    const hostWith = (id: number): Host => world.hosts.find((each) => each.id === id)!;
    if (fact.type === "lost") {
      this.#lost.add(`${fact.packet.id}`);
    } else if (fact.type === "sent") {
      const { message } = fact.packet;
      const clock = this.#note(hostWith(message.from), world);
      // Replies overtake each other, and any majority of them will do. Other laws count those.
      if (!message.type.endsWith("-reply")) this.#sentAt.set(message, clock);
    } else if (fact.type === "stepped") {
      const heard = "message" in fact.input ? this.#sentAt.get(fact.input.message) : undefined;
      this.#note({ ...hostWith(fact.host), raft: fact.output.node }, world, heard);
    } else if (fact.type === "applied" || fact.type === "status") {
      this.#note(hostWith(fact.host), world);
    }
  };

  #note(host: Host, { hosts }: World, heard?: readonly number[]): readonly number[] {
    const states = entryOf(this.#states, host.name, () => []);
    const clock = hosts.map(({ id }, n) =>
      id === host.id ? states.length : Math.max(states.at(-1)?.clock[n] ?? 0, heard?.[n] ?? 0),
    );
    const [stored] = host.machine.values;
    states.push({
      role: host.status === "running" ? host.raft.role : "inactive",
      term: host.raft.term,
      log: heldLog(host).entries.map(({ term }) => term),
      commit: host.raft.commitIndex,
      value: stored ? `x = ${stored.value}` : "empty",
      clock,
    });
    return clock;
  }

  wasLost(record: number): boolean | undefined {
    const id = this.packets.get(record);
    return id === undefined ? undefined : this.#lost.has(id);
  }

  /** The fewest parts of a drawn member that no one state of it had together. */
  partsThatClash(drawn: Member): string | undefined {
    const states = this.#states.get(drawn.name)!;
    if (states.some((state) => fits(drawn, state))) return undefined;
    const all = Object.keys(PARTS);
    const pairs = all.flatMap((one, n) => all.slice(n + 1).map((other) => [one, other]));
    return [...all.map((part) => [part]), ...pairs, all]
      .find((parts) => !states.some((state) => fits(drawn, state, parts)))!
      .join(" and ");
  }

  /** Moves each member on to its next state that fits, until none knows of another's future. */
  hasCut(members: readonly Member[]): boolean {
    const lists = members.map(({ name }) => this.#states.get(name)!);
    const cut = members.map(() => 0);
    for (;;) {
      for (const [n, states] of lists.entries()) {
        while (cut[n]! < states.length && !fits(members[n]!, states[cut[n]!]!)) cut[n]! += 1;
        if (cut[n]! >= states.length) return false;
      }
      const known = cut.map((_, n) => Math.max(...lists.map((all, m) => all[cut[m]!]!.clock[n]!)));
      if (known.every((place, n) => place === cut[n])) return true;
      cut.splice(0, cut.length, ...known);
    }
  }
}
