/** For tests: a small cluster whose messages the test sends, and whose frames it draws. */
import { statusOf } from "#viewer/core/cluster/index.ts";
import { drawnPage } from "./drawn-page.ts";
import { fakePage } from "./fake-session.ts";

type Surroundings = Parameters<ReturnType<typeof drawnPage>["frame"]>[0];

/**
 * An exporter without extensions, whose leader a is `current`. A message takes `gapMs`. With
 * `first`, the members begin with these Raft facts.
 */
export function watch({
  names = "abcde",
  gapMs = 1,
  more = {},
  heartbeat = "heartbeat",
  first = undefined as object | undefined,
} = {}) {
  const page = fakePage(undefined, 65_536);
  const drawn = drawnPage(page.store);
  let now = 0;

  const send = (type: string, data: object): void => {
    page.advance(now, JSON.stringify({ type, data }));
    now += gapMs;
  };
  const nodeOf = (uuid: string, role: string, raft = first) => ({
    uuid,
    commonName: uuid,
    state: uuid === "a" ? `current|${role}` : role,
    raft,
  });
  const become = (uuid: string, role: string, raft?: object): void =>
    send("nodechange", { action: "update", node: nodeOf(uuid, role, raft) });
  const say = (source: string, target: string, details: string, payload?: object): void =>
    send("event", { source, target, details, payload, ...more });
  const call = (caller: string, others: string, request: string, reply: string): void => {
    for (const other of others) say(caller, other, request);
    for (const other of others) say(other, caller, reply);
  };

  const look = (surroundings?: Surroundings) => {
    page.advance(now);
    const frame = drawn.frame(surroundings);
    const { packets, kindName, rings, votes, nodes } = frame.scene;
    const kinds = Array.from(packets.kind.subarray(0, packets.count), kindName);

    return {
      ...frame,
      roleOf: (uuid: string) => statusOf(frame.picture.cluster.nodes.get(uuid)!),
      votes: [...rings.values()].map((ring) => ring.votes.granted).join(),
      /** What the discs and the labels say of votes, such as “c voted for b”. */
      stances: [
        ...[...votes].map(([node, { text }]) => `${nodes.name[node]} ${text}`),
        ...(frame.picture.votes?.stances?.out ?? []).map((uuid) => `${uuid} not elected`),
      ].join(", "),
      flying: [...new Set(kinds)].join(),
    };
  };

  /** What `read` gives in each frame of this time, without repeats. */
  const film = (ms: number, read: (frame: ReturnType<typeof look>) => string): string[] => {
    const seen: string[] = [];
    for (const end = now + ms; now < end; now += 20) {
      const text = read(look());
      if (text !== "" && text !== seen.at(-1)) seen.push(text);
    }
    return seen;
  };

  const others = (of: string): string => names.replace(of, "");
  const beat = (leader: string, followers = others(leader)): void =>
    call(leader, followers, heartbeat, `${heartbeat}-reply`);

  send("state", { nodes: Array.from(names, (n) => nodeOf(n, n === "a" ? "leader" : "follower")) });
  for (let count = 0; count < 8; count += 1) {
    beat("a");
    look();
    now += 500;
  }

  return {
    page,
    drawn,
    become,
    say,
    call,
    look,
    film,
    beat,
    now: () => now,
    pass: (ms: number): void => {
      now += ms;
    },
    write: (): void => {
      say("b", "a", "write-request");
      call("a", others("a"), "append-entries", "append-entries-reply");
    },
    /** b wins with the votes of all but a. */
    elect: ({ isDeathReported = true } = {}): void => {
      if (isDeathReported) become("a", "inactive");
      now += 1_500;
      look();
      become("b", "candidate");
      call("b", names.slice(2), "request-vote", "vote-granted");
      become("b", "leader");
      beat("b", names.slice(2));
    },
  };
}
