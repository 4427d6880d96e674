/**
 * Builds the read-only commands, and names the official pages, that next steps suggest.
 *
 * People paste these commands into a root shell, and the paths and addresses in them come from
 * logs. So a value with unusual characters is replaced by a placeholder. Each command must also
 * work during the outage: it asks a member that is up, and needs a leader only if one is known.
 */
import type { NextStep } from "#viewer/core/protocol/index.ts";
import type { Case, Program, Setup } from "./finding.ts";

/**
 * Matches a path that is safe in a command: no shell interprets these characters in single quotes.
 */
const PLAIN_PATH = /^[\w./][\w@+=:,./ -]{0,300}$/;
const HOST = String.raw`(?:\w[\w.-]{0,252}|\[[\da-f:]{2,45}\])`;
const ADDRESS = new RegExp(String.raw`^(?:[a-z]+:\/\/)?(${HOST}):(\d{1,5})\/?$`, "i");
const ORIGIN = new RegExp(String.raw`^https?:\/\/${HOST}:\d{1,5}$`, "i");
const ETCD_DOCS = "https://etcd.io/docs/v3.6/";
/** The address at which k3s and RKE2 serve etcd's metrics, without TLS. */
const LOCAL_METRICS = "http://127.0.0.1:2381";
/**
 * Kafka's quorum tool. It uses `--bootstrap-server`, as `--bootstrap-controller` needs Kafka 3.7.
 */
const KAFKA_QUORUM = "kafka-metadata-quorum.sh --bootstrap-server HOST:PORT describe";

function word(text: string): string {
  return /^[\w@+=:,./-]+$/.test(text) ? text : `'${text}'`;
}

export function path(value: string | undefined, placeholder: string): string {
  return value !== undefined && PLAIN_PATH.test(value) ? word(value) : placeholder;
}

/** Appends the member's data folder to a command, or `DATA` if that is unknown or unsafe. */
export function onData(command: string, { settings }: Case): string {
  return `${command} ${path(settings.dataDir, "DATA")}`;
}

export function tryPort(address: string | undefined): string {
  const [, host = "HOST", port = "PORT"] = ADDRESS.exec(address ?? "") ?? [];
  return `nc -vz -w 3 ${host.replaceAll(/[[\]]/g, "")} ${port}`;
}

export function lookUp(address: string | undefined): string {
  const [, host = "HOST"] = /^(\w[\w.-]{0,252})(?::\d+)?$/.exec(address ?? "") ?? [];
  return `getent hosts ${host}`;
}

/**
 * Returns the members that a command can ask, beginning with `first`. If all are out, it returns
 * them all, since any may be back by now.
 */
function askable({ members, isOut }: Setup, first: readonly string[] = []): readonly string[] {
  const up = [...new Set([...first, ...members])].filter((uuid) => isOut?.(uuid) !== true);
  return up.length > 0 ? up : members;
}

function urlsOf(setup: Setup, asked: readonly string[], key: "clientUrl" | "peerUrl"): string[] {
  const urls = asked.flatMap((uuid) => setup.settingsOf(uuid)[key] ?? []);
  return [...new Set(urls.filter((url) => ORIGIN.test(url)))];
}

function get(urls: readonly string[], page: string): string {
  const words = urls.map((url) => word(`${url}${page}`)).join(" ");
  return `curl -sS ${words.includes("[") ? "-g " : ""}${words}`;
}

/**
 * Builds a `curl` command for a fixed path such as `/metrics`. Unless `asked` names members, it
 * asks the leader, which knows most.
 */
export function curl({ setup }: Case, page: string, asked: readonly string[] = []): string {
  if (setup.embedder === "k3s" || setup.embedder === "rke2") return get([LOCAL_METRICS], page);
  const [url] = urlsOf(setup, asked[0] ? asked : askable(setup, setup.leaders), "clientUrl");
  return get([url ?? (setup.program === "nats" ? "HOST:8222" : "URL")], page);
}

/**
 * Builds an `etcdctl` command, or returns undefined if the product doesn't come with that tool. The
 * endpoints go into a variable, because `--endpoints` fails if the shell has that variable too.
 */
export function etcdctl({ setup }: Case, rest: string, asked = askable(setup)): string | undefined {
  if (setup.program !== "etcd" || (setup.embedder ?? "openshift") !== "openshift") return undefined;
  const urls = urlsOf(setup, asked, "clientUrl").join(",");
  return `ETCDCTL_ENDPOINTS=${word(urls || "URLS")} etcdctl ${rest}`;
}

/**
 * Builds a command that fetches etcd's member list from one member of each side. It uses the peer
 * port, which answers even if the member has never found a leader.
 */
function ownLists(setup: Setup, ...sides: readonly (readonly string[])[]): string {
  const urls = sides.map((side) => urlsOf(setup, side, "peerUrl")[0] ?? "PEER_URL");
  return get([...new Set(urls)], "/members");
}

/** For Kafka, a command that shows the stored ids of the cluster, the node and the directory. */
export function storedIds({ setup }: Case): string | undefined {
  return setup.program === "kafka" ? "cat DATA/meta.properties" : undefined;
}

type Commands = Partial<Record<Program, (found: Case) => string | undefined>>;

/**
 * Makes a function that picks the command for the cluster's program. The commands in `withLeader`
 * need a leader, and are preferred if there is one.
 */
function commandOf(always: Commands, withLeader: Commands = {}) {
  return (found: Case): string | undefined => {
    const { program, leaders = [], process } = found.setup;
    if (program === undefined) return undefined;
    const command = (leaders[0] && withLeader[program]?.(found)) || always[program]?.(found);
    return process === "bao" ? command?.replace(/^vault/, process) : command;
  };
}

const STATUS: Commands = {
  etcd: (found) => etcdctl(found, "endpoint status -w table") ?? metric(found, "has_leader"),
  consul: () => "consul info",
  nomad: () => "nomad agent-info",
  vault: () => "vault status",
  nats: (found) => curl(found, "/jsz"),
  rabbitmq: () => "rabbitmqctl cluster_status",
  kafka: () => "cat DATA/__cluster_metadata-0/quorum-state",
  redpanda: () => "rpk cluster health",
  tikv: () => "pd-ctl -u PD_URL store",
  ovsdb: () => "ovs-appctl -t SOCKET cluster/status DATABASE",
};

/** The command that shows which servers hold each of a cluster's many Raft groups. */
export const replicaList = commandOf({
  // Ask a server that holds the stream, since each lists only its own.
  nats: (found) => curl(found, "/jsz?streams=true&config=true", holdersOf(found)),
  rabbitmq: () => "rabbitmq-queues quorum_status QUEUE",
  redpanda: () => "rpk topic describe TOPIC -p",
  tikv: () => "pd-ctl -u PD_URL region REGION",
});

const holdersOf = ({ setup, groups, others }: Case): readonly string[] =>
  askable(setup, groups?.holders ?? others);

export const status = commandOf(STATUS);

/**
 * Like `status`, for a step that checks the members other than `known`. If no address of theirs is
 * known, the command has a placeholder.
 */
export function statusOfOthers(found: Case, known = found.members): string | undefined {
  const isOther = (uuid: string): boolean => !known.includes(uuid);
  const members = found.setup.members.filter(isOther);
  const leaders = found.setup.leaders?.filter(isOther) ?? [];
  return status({ ...found, setup: { ...found.setup, members, leaders } });
}

/** Whether `status` names no member, and so asks the one on the machine where it is run. */
export function asksOwnHost({ program, embedder }: Setup): boolean {
  if (program === "etcd") return embedder === "k3s" || embedder === "rke2";
  return program !== undefined && program !== "nats" && program !== "tikv";
}

export const memberList = commandOf(
  {
    ...STATUS,
    etcd: ({ setup }) => ownLists(setup, askable(setup, setup.leaders)),
    consul: () => "consul operator raft list-peers -stale",
    nomad: () => "nomad operator raft list-peers -stale",
    vault: () => "grep 'initial configuration' LOG",
    kafka: () => "grep controller.quorum CONFIG",
    nats: (found) => curl(found, "/routez"),
    redpanda: () => "rpk cluster info",
  },
  {
    etcd: (found) => etcdctl(found, "member list -w table", found.setup.leaders),
    vault: () => "vault operator raft list-peers",
    kafka: () => `${KAFKA_QUORUM} --status`,
    redpanda: () => "rpk redpanda admin brokers list",
  },
);

/** The command that shows how far each member has got in the log. */
export const progress = commandOf(
  {
    ...STATUS,
    etcd: (found) =>
      etcdctl(found, "endpoint status -w table") ?? metric(found, "proposals_applied"),
    rabbitmq: replicaList,
    tikv: replicaList,
    kafka: () => "ls -l DATA/__cluster_metadata-0",
  },
  { kafka: () => `${KAFKA_QUORUM} --replication` },
);

export const clusterIds = commandOf({
  ...STATUS,
  etcd: ({ setup, members, others }) =>
    `${ownLists(setup, members, askable(setup, others))} -i | grep -i cluster-id`,
  nats: (found) => curl(found, "/jsz", found.members),
  kafka: storedIds,
  tikv: () => "pd-ctl -u PD_URL cluster",
});

/** The name of each program's process, if it differs from the program's name. */
const PROCESSES: Partial<Record<Program, string>> = {
  nats: "nats-server",
  rabbitmq: "beam",
  kafka: "java",
  tikv: "tikv-server",
  ovsdb: "ovsdb-server",
};

function processOf({ process, program }: Setup): string | undefined {
  return process ?? (program && PROCESSES[program]) ?? program;
}

/** The command that shows if the server runs. If its name is unknown, it lists the open ports. */
export function processList({ setup }: Case): string {
  const name = processOf(setup);
  return name === undefined ? "ss -ltnp" : `pgrep -a ${name}`;
}

/** The command that prints the server's version. It works even while the server is down. */
export function version({ setup }: Case): string | undefined {
  const name = setup.embedder === "rke2" ? "rke2" : processOf(setup);
  return name === undefined || ["beam", "java"].includes(name) ? undefined : `${name} --version`;
}

/**
 * The command that reads one of etcd's metrics. Other programs get their status command instead.
 */
export function metric(found: Case, name: string, asked?: readonly string[]): string | undefined {
  if (found.setup.program !== "etcd") return status(found);
  return `${curl(found, "/metrics", asked)} | grep ${name}`;
}

const RECOVERY: Partial<Record<string, string>> = {
  etcd: `${ETCD_DOCS}op-guide/recovery/`,
  k3s: "https://docs.k3s.io/cli/etcd-snapshot",
  rke2: "https://docs.rke2.io/datastore/backup_restore",
  pd: "https://docs.pingcap.com/tidb/stable/pd-recover",
  consul: "https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage",
  nomad: "https://developer.hashicorp.com/nomad/docs/manage/outage-recovery",
  vault: "https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum",
  nats: "https://docs.nats.io/running-a-nats-service/nats_admin/jetstream_admin/disaster_recovery",
};

/** Each system's page on how it copes with failures. Steps without a link of their own get it. */
export const BACKGROUND: Partial<Record<string, string>> = {
  etcd: `${ETCD_DOCS}faq/`,
  consul: "https://developer.hashicorp.com/consul/docs/concept/consensus",
  nomad: "https://developer.hashicorp.com/nomad/docs/architecture/cluster/consensus",
  vault: "https://developer.hashicorp.com/vault/docs/internals/integrated-storage",
  nats: "https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering",
};

/**
 * Returns the link to a page of etcd's manual, if it applies. A product that embeds etcd manages
 * members and certificates in its own way, so only the page on tuning applies to it.
 */
export function etcdPage(setup: Setup, page = ""): string | undefined {
  const applies = setup.embedder === undefined || page.startsWith("tuning/");
  return setup.program === "etcd" && page && applies ? `${ETCD_DOCS}${page}` : undefined;
}

/**
 * Returns the link to the official recovery procedure. That can lose data, so it is given only if a
 * majority is known to be gone; the lack of a leader is not enough.
 */
function recoveryPage({ setup, confidence, isMajorityGone }: Case): string | undefined {
  const out = setup.members.filter((uuid) => setup.isOut?.(uuid) && !setup.isLearner(uuid));
  const isGone = 2 * out.length >= (setup.voters ?? Infinity);
  if (!(isMajorityGone ?? isGone) || confidence !== "proven") return undefined;
  return RECOVERY[setup.embedder ?? setup.process ?? setup.program ?? ""];
}

/**
 * Hints on what a command needs in order to run, or on what its result doesn't prove. The first
 * whose pattern matches is added.
 */
const HINTS: readonly (readonly [RegExp, string])[] = [
  [/(?:https:\S+|PEER_URL)\/members/, " With TLS, give curl a peer certificate."],
  [/https:\/\//, " Use your usual certificate options."],
  [/URLS?\b|HOST:8222/, " With TLS, add your certificate options."],
  [/^kafka-metadata/, " The tool comes with Kafka 3.3 and later."],
  [/^nc /, " An open port doesn't prove that messages pass."],
];

export function step(check: string, command?: string, url?: string): NextStep {
  return {
    check: check + (HINTS.find(([words]) => words.test(command ?? ""))?.[1] ?? ""),
    ...(command !== undefined && { command }),
    ...(url !== undefined && { url }),
  };
}

export const DATA_LOSS = "It can lose data.";

/**
 * Builds a step that also points to the recovery procedure, if a majority is known to be gone.
 * `then` is the condition for following it, such as “If it is gone for good”.
 */
export function riskyStep(found: Case, check: string, then: string, command?: string): NextStep {
  const url = recoveryPage(found);
  const procedure =
    url === undefined ? "" : ` ${then}, follow the official procedure. ${DATA_LOSS}`;
  return step(`${check}${procedure}`, command, url);
}

export function spaceLeft(found: Case): NextStep {
  return step(`On ${found.who}, see how much space is left.`, onData("df -h", found));
}
