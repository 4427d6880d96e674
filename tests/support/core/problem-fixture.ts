/** For tests: problems as a source reports them, in Unix time. */
import { type ProblemFinding, type Setup, problemOf } from "#workbench/core/problems/index.ts";
import { type Problem, decode, encode } from "#viewer/core/protocol/index.ts";

/** The source's clock at the instant 0: noon, UTC. */
export const NOON = Date.UTC(2026, 0, 1, 12);

const SETUP: Setup = {
  program: "etcd",
  members: ["a", "b", "c"],
  voters: 3,
  nameOf: (uuid) => uuid,
  isLearner: () => false,
  lacksLog: () => false,
  settingsOf: () => ({ dataDir: "/var/lib/etcd" }),
  time: (at) => new Date(at).toISOString().slice(11, 19),
};

/** `from` and `until` count from `NOON`. `members`: one letter each. */
export function problem(
  kind: ProblemFinding["kind"],
  members: string,
  from: number,
  until?: number,
): Problem {
  const span = { from: NOON + from, until: until === undefined ? undefined : NOON + until };
  const found = { kind, members: members.split(""), ...span, count: 1, evidence: [] };
  return problemOf({ ...found, confidence: "proven" }, SETUP);
}

/** The `state` that a bridge sends at that instant. `states`: of a, b, c and so on. */
export function stateWith(at: number, states: string, ...problems: readonly Problem[]): string {
  const nodes = states.split(" ").map((state, index) => {
    const uuid = String.fromCharCode(97 + index);
    return { uuid, commonName: uuid, state };
  });
  return encode({
    type: "state",
    nodes,
    origin: { madeBy: "bridge", kind: "etcd" },
    ts: NOON + at,
    problems,
  });
}

/** The time of a frame, and the problems that it carries. */
export function carriedBy(wire = ""): { ts: number | undefined; problems: unknown } {
  const [decoded] = decode(wire);
  if (decoded?.ok !== true || decoded.value.type === "event") throw new Error(`No state: ${wire}`);
  return { ts: decoded.value.ts, problems: decoded.value.problems };
}
