/**
 * Tells each story in each of its wordings, as an exporter without extensions would. The truth is
 * noted before the events are renamed.
 */
import { hashOf } from "../faults/views/habits.ts";
import { Mock } from "../mocks/mock.ts";
import { voteText } from "./answer.ts";
import type { Truth } from "./mistakes.ts";
import { STORIES, type Story } from "./stories.ts";
import type { Wording } from "./wordings.ts";

interface PlainStream {
  readonly name: string;
  readonly write: () => { readonly recording: string; readonly truth: Truth };
}

interface Report {
  readonly uuid: string;
  readonly state: string;
}

/** A mock's frame. Its members are `n0`, `n1` and so on. */
type Frame =
  | { type: "state"; data: { nodes: readonly Report[] } }
  | { type: "nodechange"; data: { action: string; node: Report } }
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
      return { name, write: () => written(story, wording, hashOf(`${name} ${seed}`)) };
    }),
  );
}

function written(story: Story, wording: Wording, seed: number): ReturnType<PlainStream["write"]> {
  const mock = new Mock(seed, { usualNames: true });
  story.script(mock);
  const members = mock.random.oneOf<readonly string[]>(MEMBERS);
  const exporter = new PlainExporter(members, wording, story.hasTerm ? { term: 2 } : undefined);
  const [header, ...lines] = mock.recording.trimEnd().split("\n");
  const plain = lines.map((line) => {
    const [delay, type, text] = JSON.parse(line) as [number, string, string];
    return JSON.stringify([delay, type, JSON.stringify(exporter.send(JSON.parse(text) as Frame))]);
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
      areRepliesUnsure: story.isSampled || wording.isGuessed === true,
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
    if (/^vote(-granted|-refused)?$/.test(name))
      this.votes.add(voteText(source, target, name !== "vote-refused"));
    const details = this.#details(name, source, target);
    const payload = name.includes("vote") ? this.#term : undefined;
    return { type, data: { source, target, details, payload } };
  }

  #node({ uuid, state }: Report): object {
    const name = this.#nameOf(uuid);
    if (state.endsWith("leader")) this.leaders.add(name);
    if (state.endsWith("candidate")) this.candidates.add(name);
    const raft = this.candidates.has(name) ? this.#term : undefined;
    return { uuid: name, commonName: name, addr: `${name}.example:7000`, state, raft };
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
