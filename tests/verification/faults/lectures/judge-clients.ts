/** Holds the page's table of requests, and the members' values, against what is true at that moment. */
import { isEmpty } from "#viewer/core/picture/scene/compose-values.ts";
import { termAt } from "#classroom/core/raft/index.ts";
import { type World, hostOf } from "#classroom/core/simulation/index.ts";
import { type MemberRequest, requestsOf, storedValueOf } from "#viewer/core/clients/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { ClientRequest } from "#viewer/core/protocol/index.ts";
import { nameOf } from "../simulated-cluster.ts";
import type { ClientTruth, TrueRequest } from "./client-truth.ts";

/** So many of each member's newest requests must be in the table. */
const LISTED = 4;

/** Follows one viewer's page. */
export class ClientJudge {
  /** Each different row and value that the page has shown. */
  readonly claims = new Set<string>();
  readonly mistakes = new Set<string>();
  readonly #truth: ClientTruth;
  readonly #answers = new Map<number, string>();

  constructor(truth: ClientTruth) {
    this.#truth = truth;
  }

  read(cluster: Cluster, world: World): void {
    const rows = requestsOf(cluster);
    for (const row of rows) {
      const claim = `${row.uuid} ${JSON.stringify(row.request)}`;
      this.claims.add(claim);
      for (const flaw of this.#flawsOf(row, world)) this.mistakes.add(`${flaw}: ${claim}`);
    }

    for (const { id, status, machine } of world.hosts) {
      if (status === "removed") continue;
      const node = cluster.nodes.get(nameOf(id));
      const shown = node && storedValueOf(node);
      const [pair] = status === "running" ? machine.values : [];
      const claim = `${nameOf(id)} holds ${shown}`;
      this.claims.add(claim);
      if (shown !== (pair && `x = ${pair.value}`)) this.mistakes.add(`wrong value: ${claim}`);
      if (node && pair && isEmpty(node)) this.mistakes.add(`not empty: ${claim}`);

      for (const asked of this.#truth.requests.filter((each) => each.node === id).slice(-LISTED)) {
        if (!rows.some(({ request }) => request.id === asked.id)) {
          this.mistakes.add(`no row: request ${asked.id}`);
        }
      }
    }
  }

  *#flawsOf({ uuid, request }: MemberRequest, world: World): Generator<string> {
    const { id, kind, answer, value, obstacle, retryOf } = request;
    const truth = this.#truth;
    const real = truth.requests[id - 1];
    if (real?.kind !== kind || nameOf(real.node) !== uuid || real.retryOf !== retryOf) {
      yield "never asked";
      return;
    }

    const told = `${answer} ${value} ${obstacle}`;
    if ((this.#answers.get(id) ?? told) !== told) yield "changed answer";
    if (answer !== undefined) this.#answers.set(id, told);
    if (answer !== real.answer || value !== (real.value ?? real.result)) yield "wrong answer";
    if (obstacle !== undefined && !real.obstacles?.includes(obstacle)) yield "wrong obstacle";
    const isTrue = kind === "write" ? isTrueOfWrite : isTrueOfRead;

    // A removed member reports no more, so the page claims no outcome that could still change.
    const isUnknown =
      answer === "none" &&
      request.outcome === undefined &&
      hostOf(world, real.node)?.status === "removed";
    if (!isUnknown && !isTrue(request, real, truth, world)) yield "wrong outcome";
    if (!hasTrueSerial(request, real, truth)) yield "wrong serial number";

    if (kind === "write" && answer === "ok" && !isSafe(request, world)) {
      yield "confirmed write lost";
    }
  }
}

/** Every retry shows a number: that of the first request whose command had the same client. */
function hasTrueSerial(
  { serial, retryOf, forgotten, index = 0 }: ClientRequest,
  { client }: TrueRequest,
  { requests, committed }: ClientTruth,
): boolean {
  if (forgotten && !committed.some((entry) => entry.client === client && entry.index < index)) {
    return false;
  }
  if (serial === undefined) return retryOf === undefined;
  return client === undefined || serial === requests.find((each) => each.client === client)?.id;
}

function isTrueOfRead(
  { kind, answer, outcome, value, latest }: ClientRequest,
  { valuesBefore }: TrueRequest,
  { values }: ClientTruth,
): boolean {
  if (answer !== "ok") return outcome === undefined;
  const due = values[valuesBefore - 1];
  if (outcome === "stale") return kind === "local-read" && value !== due && latest === due;
  return outcome === "current" && [due, ...values.slice(valuesBefore)].includes(value);
}

function isTrueOfWrite(
  { answer, outcome, index, term }: ClientRequest,
  { client }: TrueRequest,
  { requests, appended, committed }: ClientTruth,
  { hosts }: World,
): boolean {
  if (client === undefined) return outcome === undefined;
  // The entries of attempts with one serial number can't be told apart.
  const attempts = requests.filter((each) => each.client === client).length;
  const entries = appended.filter((entry) => entry.client === client);
  if (outcome === undefined) return answer === "refused" && entries.length < attempts;
  if (outcome === "unlogged") return entries.length < attempts;

  const own = entries.find((entry) => entry.index === index && entry.term === term);
  if (own === undefined || answer === "refused") return false;

  const decided = committed.find((entry) => entry.index === index);
  if (decided?.term === own.term) return outcome === decided.outcome;

  const logs = hosts
    .filter(({ status }) => status !== "removed")
    .flatMap(({ status, disk, raft }) => (status === "stopped" ? [disk] : [disk, raft.log]));
  return outcome === (logs.some((log) => termAt(log, own.index) === term) ? "uncommitted" : "lost");
}

/** Some member has the entry on its disk, and no member has applied another in its place. */
function isSafe({ outcome, index, term }: ClientRequest, { hosts }: World): boolean {
  if (outcome === "lost" || index === undefined) return false;
  const holders = hosts.filter(
    ({ disk }) => index < disk.snapshot.index || termAt(disk, index) === term,
  );
  return (
    holders.length > 0 &&
    hosts.every((host) => host.machine.applied < index || holders.includes(host))
  );
}
