/**
 * Checks a next step that comes from a recording or an exporter, and so can't be trusted. Its
 * command is shown only if it has the form of one in `commands.ts`, and its link only if it is
 * https.
 */
import type { NextStep } from "#viewer/core/protocol/index.ts";

const HOST = String.raw`(?:\w[\w.-]*|\[[\da-fA-F:]+\])`;
const ORIGIN = String.raw`(?:https?:\/\/${HOST}:\d+|URLS?|PEER_URL|HOST:8222)`;

/**
 * Matches a shell word. One with brackets must be quoted, or the shell would take it for a glob.
 */
const word = (form: string): string => String.raw`(?:(?!\S*\[)${form}|'${form}')`;

const PATH = String.raw`(?:[\w./][\w@+=:,./-]*|'[\w./][\w@+=:,./ -]*')`;
const PAGE = word(String.raw`${ORIGIN}\/(?:metrics|jsz|routez|varz|members)`);
const ORIGINS = `${ORIGIN}(?:,${ORIGIN})*`;
const FLAG = word(`--endpoints=${ORIGINS}`);
const ETCDCTL = `(?:etcdctl ${FLAG}|ETCDCTL_ENDPOINTS=${word(ORIGINS)} etcdctl)`;

/** The forms of all our commands, including those that earlier releases wrote into recordings. */
const FORMS = [
  String.raw`curl -sS?(?: -g)?(?: ${PAGE}){1,2}(?: \| grep \w+| -i \| grep -i cluster-id)?`,
  `${ETCDCTL} (?:endpoint status|endpoint hashkv|member list|alarm list)(?: -w (?:table|json))?`,
  `(?:df -h|ls -ld|findmnt -T) ${PATH}`,
  `openssl x509 -noout(?: -issuer -dates)?(?: -ext [a-zA-Z,]+)? -in ${PATH}`,
  `openssl verify -CAfile CA_FILE ${PATH}`,
  "(?:etcd|k3s|rke2|consul|nomad|vault|bao|redpanda|(?:nats|pd|tikv|ovsdb)-server) --version",
  String.raw`(?:cat|ls -l) DATA/(?:meta\.properties|__cluster_metadata-0(?:/quorum-state)?)`,
  String.raw`grep (?:'initial configuration' LOG|controller\.quorum CONFIG)`,
  String.raw`nc -vz -w 3 [\w:][\w.:-]* (?:\d+|PORT)`,
  String.raw`(?:pgrep -a|getent hosts) \w[\w.-]*`,
  "(?:consul|nomad) operator raft list-peers -stale",
  "consul info|nomad agent-info|(?:vault|bao) (?:status|operator raft list-peers)",
  String.raw`curl -sS? (?:-g )?'${ORIGIN}\/jsz\?(?:streams=true&config|accounts)=true'`,
  "rabbitmqctl cluster_status|rabbitmq-queues quorum_status QUEUE",
  String.raw`kafka-metadata-quorum\.sh --bootstrap-(?:controller|server) HOST:PORT ` +
    "describe --(?:status|replication)",
  "rabbitmq-diagnostics memory_breakdown",
  "rpk (?:cluster (?:health|info)|redpanda admin brokers list|topic describe TOPIC -p)",
  "pd-ctl -u PD_URL (?:store|cluster|region REGION)",
  "ovs-appctl -t SOCKET cluster/status DATABASE",
  "ss -ltnp|ip -brief address|free -m|dmesg -T",
  "journalctl -u UNIT -n 100|timedatectl|iostat -x 1 5|top -b -n 1",
];

const OWN_COMMAND = new RegExp(`^(?:${FORMS.join("|")})$`);
const HTTPS = /^https:\/\/[a-z\d][a-z\d.-]*(?::\d+)?(?:\/[\w./#?=&%~+-]*)?$/i;

/**
 * Matches the advice to follow a recovery procedure. Earlier releases gave it whenever a majority
 * seemed to be missing, so old recordings may have it without proof.
 */
const RECOVERY = / If (?:(?!\. ).){1,300}, follow the official procedure\. It can lose data\./;

/**
 * Removes from a step any command that is not one of ours, and any link that is not https. If the
 * problem is only probable, it also removes advice that can lose data (Rule 6 of
 * docs/reference/diagnosis-rules.md).
 */
export function safeStep(
  { check, command = "", url = "" }: NextStep,
  confidence = "proven",
): NextStep {
  const safe = confidence === "proven" ? check : check.replace(RECOVERY, "");
  return {
    check: safe,
    ...(OWN_COMMAND.test(command) && { command }),
    ...(HTTPS.test(url) && safe === check && { url }),
  };
}
