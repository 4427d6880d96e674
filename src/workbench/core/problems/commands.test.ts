import { expect, test } from "vitest";
import { DATA_LOSS } from "./commands.ts";
import type { Setup } from "./finding.ts";
import { KINDS, type ProblemKind } from "./kinds.ts";
import { type ProblemFinding, problemOf } from "./index.ts";

const FOUND = {
  members: ["a"],
  others: ["c"],
  from: 0,
  count: 2,
  confidence: "proven",
  evidence: [],
} as const;
/** Only c is left. */
const OUTAGE: Setup = {
  program: "etcd",
  members: ["a", "b", "c"],
  voters: 3,
  nameOf: String,
  isOut: (uuid) => uuid !== "c",
  isLearner: () => false,
  lacksLog: () => false,
  settingsOf: (uuid) => ({ clientUrl: `http://${uuid}:1`, peerUrl: `http://${uuid}:2` }),
  time: String,
};
const ALL = Object.keys(KINDS) as ProblemKind[];

function stepOf(
  kind: ProblemKind,
  setup: Partial<Setup> = {},
  found: Partial<ProblemFinding> = {},
): string {
  return Object.values(problemOf({ ...FOUND, kind, ...found }, { ...OUTAGE, ...setup }).next).join(
    " ",
  );
}

test.each([
  ["etcd", /etcdctl (?:member|alarm) list/],
  ["kafka", /kafka-metadata-quorum/],
  ["vault", /list-peers/],
  ["redpanda", /brokers list/],
] as const)("%s gets a command that needs a leader only while it has one", (program, command) => {
  for (const kind of ALL) expect(stepOf(kind, { program })).not.toMatch(command);
  expect(stepOf("wrong-address", { program, leaders: ["c"] })).toMatch(command);
});

test.each(["etcd", "nats"] as const)("a member of %s that is out isn't asked", (program) => {
  // In these the member runs, and only its own answer shows the problem.
  const own = new Set(["other-cluster", "split-brain", "quota"]);
  for (const kind of ALL.filter((each) => !own.has(each))) {
    expect(stepOf(kind, { program })).not.toMatch(/\/\/[ab]:/);
  }
});

test.each(["k3s", "rke2", "pd"] as const)("%s gets its own tools and procedure", (embedder) => {
  for (const kind of ALL) expect(stepOf(kind, { embedder })).not.toMatch(/etcdctl|op-guide/);
  expect(stepOf("no-majority", { embedder })).toMatch(new RegExp(`https://docs.*${embedder}`));
});

test.each(["etcd", "consul", "nomad", "vault", "nats"] as const)(
  "%s always has a page",
  (program) => {
    for (const kind of ALL) {
      expect(stepOf(kind, { program }, { confidence: "probable" })).toContain("https://");
    }
  },
);

test("only a majority that is known to be gone gets a procedure that can lose data", () => {
  expect(ALL.filter((kind) => /lose data|recovery/.test(stepOf(kind)))).toEqual(["no-majority"]);
  expect(stepOf("no-majority", {}, { confidence: "probable" })).not.toContain(DATA_LOSS);
  expect(stepOf("no-majority", { isOut: (uuid) => uuid === "a" })).not.toContain(DATA_LOSS);
  expect(stepOf("no-majority", { voters: undefined })).not.toContain(DATA_LOSS);
});

test.each([
  ["certificate", "usage", "-ext extendedKeyUsage"],
  ["certificate", "distrusts", "openssl verify"],
  ["certificate", "authority", "openssl verify"],
  ["crash", "invalid downgrade", "etcd --version"],
  ["other-cluster", undefined, "http://a:2/members http://c:2/members -i"],
] as const)("the command for %s (%s) can show the cause", (kind, detail, words) => {
  expect(stepOf(kind, {}, { detail })).toContain(words);
});

test("an address that is not known may need TLS", () => {
  expect(stepOf("restored", { settingsOf: () => ({}) })).toContain("With TLS");
  expect(stepOf("restored")).not.toContain("TLS");
});

test.each<Partial<ProblemFinding>>([
  { sides: [["a"], ["b", "c"]] },
  { detail: "cut off" },
  { detail: "no replies" },
  { detail: "timed out" },
])("advice to try a port says that an open one proves nothing: %j", (found) => {
  expect(stepOf("unreachable", {}, found)).toMatch(
    /open port doesn't prove that messages pass. nc -vz/,
  );
});

test("groups without a majority ask for logs only if some may be missing", () => {
  const groups = { names: ["q"], noun: { one: "queue", many: "queues" }, hasMetadata: false };
  const stepWith = (setup: Partial<Setup>): string =>
    stepOf("no-majority", setup, { groups, members: [], confidence: "probable" });
  expect(stepWith({})).toContain("See that all servers run. ");
  expect(stepWith({ lacksLog: (uuid) => uuid === "b" })).toContain("add any logs that are missing");
  expect(stepWith({ voters: undefined })).toContain("add any logs that are missing");
});
