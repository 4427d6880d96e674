/**
 * Tells each story in each of its wordings, as an exporter without extensions would. The truth is
 * noted before the events are renamed.
 */
import { hashOf } from "../faults/views/habits.ts";
import { Mock } from "../mocks/mock.ts";
import { voteText } from "./answer.ts";
import type { Truth } from "./mistakes.ts";
import { STORIES, type Story } from "./stories.ts";
import type { Report, Wording } from "./wordings.ts";

interface PlainStream {
  readonly name: string;
  readonly isAlwaysShared: boolean;
  readonly write: () => { readonly recording: string; readonly truth: Truth };
}

interface MockReport {
  readonly uuid: string;
  readonly state: string;
}

/** A mock's frame. Its members are `n0`, `n1` and so on. */
type Frame =
  | { type: "state"; data: { nodes: readonly MockReport[] } }
  | { type: "nodechange"; data: { action: string; node: MockReport } }
  | { type: "event"; data: { source: string; target: string; details: string } };

/** A name with a digit looks like a value in `details`, and one without like any other word. */
const MEMBERS = [
  ["alpha", "beta", "gamma", "delta", "epsilon", "zeta", "eta"],
  ["node-1", "node-2", "node-3", "node-4", "node-5", "node-6", "node-7"],
] as const;

export function plainStreams(seed: number): readonly PlainStream[] {
  return STORIES.flatMap((story) =>
    Object.entries(story.wordings).map(([title, wording]) => {
      const name = `${story.name} | ${title}`;
      const write = () => written(story, wording, hashOf(`${name} ${seed}`));
      return { name, isAlwaysShared: story.isAlwaysShared === true, write };
    }),
  );
}

function written(story: Story, wording: Wording, seed: number): ReturnType<PlainStream["write"]> {
  const mock = new Mock(seed, { usualNames: true });
  if (wording.isAtLeader) mock.current = 0;
  story.script(mock);
  const members = mock.random.oneOf<readonly string[]>(MEMBERS);
  const exporter = new PlainExporter(members, wording, story.hasTerm ? { term: 2 } : undefined);
  const [header, ...lines] = mock.recording.trimEnd().split("\n");
  let at = 0;

  const plain = lines.flatMap((line) => {
    const [delay, type, text] = JSON.parse(line) as [number, string, string];
    at += delay;
    const messages = [exporter.send(JSON.parse(text) as Frame), ...exporter.repeatAt(at)];
    return messages.map((message, index) =>
      JSON.stringify([index === 0 ? delay : 0, type, JSON.stringify(message)]),
    );
  });

  const { names, leaders, candidates, votes } = exporter;
  return {
    recording: `${[header, ...plain].join("\n")}\n`,
    truth: {
      voters: mock.all.length,
      failed: story.failed(mock).map((member) => names[member]!),
      leader: names[mock.leader],
      leaders: [...leaders],
      candidates: [...candidates],
      votes: [...votes],
    },
  };
}

class PlainExporter {
  readonly names: readonly string[];
  readonly leaders = new Set<string>();
  readonly candidates = new Set<string>();
  readonly votes = new Set<string>();
  readonly #wording: Wording;
  /** What is added to the election's messages, and to its candidate's reports. */
  readonly #term: object | undefined;
  /** How many of each call have gone from one member to another. */
  readonly #calls = new Map<string, number>();
  readonly #lastReports = new Map<string, Report>();
  #repeatedAt = 0;

  constructor(names: readonly string[], wording: Wording, term: object | undefined) {
    this.names = names;
    this.#wording = wording;
    this.#term = term;
  }

  send({ type, data }: Frame): object {
    if (type === "state") return { type, data: { nodes: data.nodes.map((n) => this.#node(n)) } };
    if (type === "nodechange") return { type, data: { ...data, node: this.#node(data.node) } };

    const source = this.#nameOf(data.source);
    const target = this.#nameOf(data.target);
    const name = data.details;
    if (name === "request-vote") this.candidates.add(source);

    if (/^vote(-granted|-refused)?$/.test(name)) {
      this.votes.add(voteText(source, target, name !== "vote-refused"));
    }

    const details = this.#details(name, source, target);
    const payload = name.includes("vote") ? this.#term : undefined;
    const ends = { source: this.#uuidOf(data.source), target: this.#uuidOf(data.target) };
    return { type, data: { ...ends, details, payload } };
  }

  /** The updates that are due, if the wording repeats any. */
  repeatAt(at: number): readonly object[] {
    const { repeat } = this.#wording;
    if (repeat === undefined || at - this.#repeatedAt < 1_000) return [];

    this.#repeatedAt = at;
    return [...this.#lastReports.values()].map((report) => ({
      type: "nodechange",
      data: { action: "update", node: repeat(report) },
    }));
  }

  #node({ uuid, state }: MockReport): object {
    const name = this.#nameOf(uuid);
    if (state.endsWith("leader")) this.leaders.add(name);
    if (state.endsWith("candidate")) this.candidates.add(name);
    const raft = this.candidates.has(name) ? this.#term : undefined;
    const addr = `${name}.example:7000`;
    const report = { uuid: this.#uuidOf(uuid), commonName: name, addr, state, raft };
    this.#lastReports.set(uuid, report);
    return this.#wording.report?.(report) ?? report;
  }

  #uuidOf(uuid: string): string {
    return this.#wording.hasOwnUuids ? `7f3a-${uuid}` : this.#nameOf(uuid);
  }

  #nameOf(uuid: string): string {
    return this.names[Number(uuid.slice(1))]!;
  }

  #details(name: string, from: string, to: string): unknown {
    const isReply = name.endsWith("-reply");
    const call = isReply ? `${to} ${from} ${name.replace("-reply", "")}` : `${from} ${to} ${name}`;
    const count = (this.#calls.get(call) ?? 0) + Number(!isReply);
    this.#calls.set(call, count);
    const text = JSON.stringify(this.#wording.details[name] ?? name)
      .replaceAll("$from", from)
      .replaceAll("$to", to)
      .replaceAll(/"\$n"|\$n/g, String(count));
    return JSON.parse(text);
  }
}
