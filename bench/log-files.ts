/** The logs of three members of etcd as a busy cluster writes them, of any size. */

export const MEMBERS = ["etcd-a", "etcd-b", "etcd-c"] as const;
const IDS = ["a1000000000000a1", "b2000000000000b2", "c3000000000000c3"];
const START = Date.UTC(2026, 0, 5, 10);
/** Between two lines of a member. */
const STEP_MS = 20;
/** One line in so many begins an election. */
const ELECTION_EVERY = 10_000;

/** Parts of about a megabyte, until `bytes` are reached. */
export function* logOf(member: number, bytes: number): Generator<string> {
  let lines: string[] = [];
  let length = 0;
  let written = 0;
  for (let n = 0; written < bytes; n += 1) {
    const at = START + n * STEP_MS;
    const added =
      n % ELECTION_EVERY === 0 ? electionLines(member, n / ELECTION_EVERY, at) : [chatter(n, at)];
    for (const line of added) {
      lines.push(line);
      length += line.length;
    }

    if (length < 1e6) continue;
    written += length;
    yield lines.join("");
    lines = [];
    length = 0;
  }
}

function line(at: number, caller: string, msg: string, more: object = {}): string {
  const ts = new Date(at).toISOString().replace("Z", "000Z");
  return `${JSON.stringify({ level: "info", ts, caller, msg, ...more })}\n`;
}

/** What fills real logs: slow requests, their traces, and housekeeping. */
function chatter(n: number, at: number): string {
  const key = `/registry/pods/namespace-${n % 97}/pod-${n % 7_919}`;
  const took = `${100 + (n % 900)}.${n % 1_000}ms`;
  if (n % 500 === 1) {
    return line(at, "etcdserver/raft.go:415", "leader failed to send out heartbeat on time", {
      to: IDS[n % 3],
      "heartbeat-interval": "100ms",
      "expected-duration": "200ms",
      "exceeded-duration": took,
    });
  }

  if (n % 50 === 2) {
    return line(at, "mvcc/kvstore_compaction.go:66", "finished scheduled compaction", {
      "compact-revision": n,
      took,
    });
  }

  if (n % 3 === 0) {
    return line(at, "traceutil/trace.go:171", `trace[${n * 7_919}] transaction`, {
      detail: `{read_only:false; response_revision:${n}; number_of_response:1; }`,
      duration: took,
      start: new Date(at - 100).toISOString(),
      end: new Date(at).toISOString(),
      steps: [`trace[${n * 7_919}] 'process raft request'  (duration: ${took})`],
      step_count: 1,
    });
  }

  return line(at, "etcdserver/util.go:170", "apply request took too long", {
    level: "warn",
    took,
    "expected-duration": "100ms",
    prefix: "read-only range ",
    request: `key:"${key}" `,
    response: `range_response_count:1 size:${n % 9_000}`,
  });
}

/** The members take turns; the next one wins with the votes of both others. */
export function electionLines(member: number, turn: number, at: number): readonly string[] {
  const id = IDS[member] ?? "";
  const winner = IDS[turn % 3] ?? "";
  const term = turn + 2;
  const raft = (ms: number, msg: string): string => line(at + ms, "etcdserver/zap_raft.go:77", msg);
  const others = IDS.filter((other) => other !== winner);
  const log = `[logterm: ${term - 1}, index: ${turn}`;
  if (id !== winner) {
    const request = `received a MsgVote message with higher term from ${winner} [term: ${term}]`;
    return [
      raft(1, `${id} [term: ${term - 1}] ${request}`),
      raft(1, `${id} became follower at term ${term}`),
      raft(2, `${id} ${log}, vote: 0] cast MsgVote for ${winner} ${log}] at term ${term}`),
      raft(5, `raft.node: ${id} elected leader ${winner} at term ${term}`),
    ];
  }

  return [
    raft(0, `${id} became candidate at term ${term}`),
    ...others.map((other) =>
      raft(0, `${id} ${log}] sent MsgVote request to ${other} at term ${term}`),
    ),
    ...others.map((other) => raft(3, `${id} received MsgVoteResp from ${other} at term ${term}`)),
    raft(4, `${id} became leader at term ${term}`),
    raft(4, `raft.node: ${id} elected leader ${id} at term ${term}`),
  ];
}

/** Like a must-gather: two manifests and a log for each pod, and etcd's three logs. */
export function* bundleFiles(pods: number): Generator<readonly [name: string, text: string]> {
  for (let pod = 0; pod < pods; pod += 1) {
    const folder = `namespaces/app-${pod % 60}/pods/app-${pod}`;
    const repeat = (count: number, write: (name: string, time: string, n: number) => string) =>
      Array.from({ length: count }, (_, n) => {
        const name = `app-${(Math.imul(pod * 7 + (n % 7), 2_654_435_761) >>> 0).toString(36)}`;
        return write(name, new Date(START + n * 7_919 + pod).toISOString(), n);
      }).join("");

    const items = repeat(
      100,
      (name, time, n) =>
        `- apiVersion: v1\n  lastTimestamp: "${time}"\n  kind: Event\n  name: ${name}\n` +
        `  message: ${name} ${n % 5 === 0 ? "became leader" : "pulled its image"}\n`,
    );
    for (const kind of ["events", "pod"]) yield [`${folder}/${kind}.yaml`, `---\nitems:\n${items}`];

    const lines = repeat(
      200,
      (name, time, n) =>
        `${time} W0105 ${time.slice(11, -1)}000       1 ` +
        (n % 8 === 0
          ? `leaderelection.go:325] error retrieving resource lock ${name}: connection refused\n`
          : `reflector.go:436] watch of *v1.ConfigMap ${name} ended with: too old version ${n}\n`),
    );

    yield [`${folder}/logs/current.log`, lines];
  }

  for (const [member, name] of MEMBERS.entries()) {
    yield [`namespaces/etcd/pods/${name}/logs/current.log`, [...logOf(member, 1)].join("")];
  }
}

const PFSD_PEERS = ["10.0.0.1", "10.0.0.2", "10.0.0.3"];

function pfsdLine(at: number, text: string): string {
  const time = new Date(at).toISOString().slice(0, 19).replace("T", " ").replaceAll("-", "/");
  return `${time} [INFO]  ${text}\n`;
}

/** The first member wins turn 0. From then on pfsd only logs a ping of each peer a minute. */
export function quietPfsdLines(member: number, from: number, until: number): readonly string[] {
  const nodes = PFSD_PEERS.map((ip, at) => `nodes:<ip:"${ip}" port:"22081" node_id:"${IDS[at]}" >`);
  const lines = [
    pfsdLine(from, `main: Peer address: ${PFSD_PEERS[member]}:22081`),
    ...pfsdElectionLines(member, 0, from + 5_000),
    pfsdLine(from + 6_000, `raft: New configuration applied: ${nodes.join(" ")} `),
  ];
  for (let at = from + 60_000; at <= until; at += 60_000) {
    for (const ip of PFSD_PEERS.toSpliced(member, 1)) {
      lines.push(pfsdLine(at, `pnetserver: Got Ping from Node:%!(EXTRA globals.Node=${ip}:22081)`));
    }
  }

  return lines;
}

/** The members take turns. */
export function pfsdElectionLines(member: number, turn: number, at: number): readonly string[] {
  if (member === (turn - 1) % 3) return [pfsdLine(at, "raft: Stopped leading")];
  if (member !== turn % 3) return [];
  const texts = ["Starting new election", `Started leading for term  ${2 * turn + 1}`];
  return texts.map((text) => pfsdLine(at, `raft: ${text}`));
}
