/** Finds problems outside the watched Raft group in the servers' `/jsz`, such as full storage. */
import { displayText } from "#viewer/core/base/index.ts";
import type { Evidence } from "#viewer/core/protocol/index.ts";
import type { Symptom } from "../cluster-facts.ts";
import { HOLD_MS } from "../problems/symptoms.ts";
import type { NatsServer } from "./server.ts";
import { type AnsweredServer, isServerAnswering } from "./server-report.ts";

/** How long the meta group may lack a leader before that is reported: longer than an election. */
const LEADERLESS_MS = 12_000;

/** `leader`: the id of the group's working leader. */
export function natsSymptoms(
  known: readonly AnsweredServer[],
  members: ReadonlySet<string>,
  leader: string | undefined,
): readonly Symptom[] {
  const answering = known.filter(isServerAnswering);
  const ofGroup = answering.filter(({ status }) => members.has(status.id));
  return [
    ...overLimit(ofGroup, leader),
    ...otherClusters(answering, leader),
    ...noMetaLeader(answering, leader),
  ];
}

function quote({ server }: Pick<AnsweredServer, "server">, text: string): Evidence {
  return { text, note: `${server.url}/jsz` };
}

/**
 * Reports a server with JetStream switched off. A full disk is the probable cause, but a new
 * configuration can do it too.
 */
export function switchedOff(server: NatsServer, members: ReadonlySet<string>): readonly Symptom[] {
  const id = server.disabledId();
  if (id === undefined || !members.has(id)) return [];

  const about = { members: [id], evidence: [quote({ server }, "disabled: true")] };
  return [
    {
      kind: "disk-full",
      detail: "switched off",
      ...about,
      confidence: "probable",
      holdMs: HOLD_MS,
    },
  ];
}

/**
 * Reports servers at their storage or memory limit. A stream's leader then refuses messages, and
 * steps down for a server that has room.
 */
function overLimit(
  answering: readonly AnsweredServer[],
  leader: string | undefined,
): readonly Symptom[] {
  const full = answering.filter(({ server }) => server.overview()?.exhausted !== undefined);
  return full.flatMap((own): readonly Symptom[] => {
    const { of = "storage", used = 0, limit = 0 } = own.server.overview()?.exhausted ?? {};
    const { id, account } = own.status;
    const isRefused = 2 * full.length > answering.length || (account !== "" && id === leader);
    const effect = isRefused ? "no-writes" : "risk";

    return [
      {
        kind: "quota",
        members: [id],
        topic: effect,
        // Wait before reporting a mere risk: the other replicas may be full too, but not yet
        // polled.
        holdMs: isRefused ? 0 : 2 * HOLD_MS,
        effect,
        confidence: used > limit ? "proven" : "probable",
        evidence: [quote(own, `${of}: ${used}, max_${of}: ${limit}`)],
      },
    ];
  });
}

/**
 * Reports servers whose cluster name differs from the others'. NATS rejects routes between them, so
 * only gateways could connect them.
 */
function otherClusters(
  answering: readonly AnsweredServer[],
  leader: string | undefined,
): readonly Symptom[] {
  const nameOf = ({ server }: AnsweredServer): string => server.overview()?.meta?.clusterName ?? "";
  const isCommon = (own: AnsweredServer): boolean =>
    2 * answering.filter((other) => nameOf(other) === nameOf(own)).length > answering.length;
  const common = answering.filter(isCommon);
  const alike = common.length > 0 ? common : answering;

  // Compare with a server that has the majority's name. In a tie, any server shows the mismatch.
  const model = alike.find(({ status }) => status.id === leader) ?? alike[0];
  if (model === undefined || nameOf(model) === "") return [];

  return answering.flatMap((own): readonly Symptom[] => {
    const { id, identity } = own.status;
    if ([nameOf(model), ""].includes(nameOf(own)) || identity.hasGateways) return [];

    // A leaf node also has its own cluster name, but it knows the same meta leader.
    const metaLeader = own.server.overview()?.meta?.leader ?? "";
    if (metaLeader !== "" && metaLeader === model.server.overview()?.meta?.leader) return [];

    const evidence = [own, model].map((each) =>
      quote(each, `meta_cluster.name: ${displayText(nameOf(each))}`),
    );
    const confidence = leader === undefined ? "probable" : "proven";
    const links = [{ from: model.status.id, to: id, fault: "other cluster" } as const];

    return [{ kind: "other-cluster", members: [id], confidence, evidence, links, holdMs: HOLD_MS }];
  });
}

const NO_META_LEADER =
  "the meta group has no leader, so streams and consumers can't be created or changed";

/** Reports a meta group without a leader, while the watched stream itself still works. */
function noMetaLeader(
  answering: readonly AnsweredServer[],
  leader: string | undefined,
): readonly Symptom[] {
  const isStream = answering.some(({ status }) => status.id === leader && status.account !== "");
  if (!isStream || answering.some(({ server }) => server.overview()?.meta?.leader !== "")) {
    return [];
  }
  const evidence = answering.map((own) => quote(own, 'meta_cluster.leader: ""'));
  const about = { effect: "risk", detail: NO_META_LEADER, holdMs: LEADERLESS_MS } as const;
  return [
    { kind: "no-majority", topic: "meta", members: [], confidence: "proven", evidence, ...about },
  ];
}
