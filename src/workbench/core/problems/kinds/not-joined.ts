/**
 * The problem that a server has not become part of the cluster. `detail` is one of these, or else
 * the error of its attempts to join:
 * - `added`: the others have added it.
 * - `listed`: the same, but at an unknown time.
 * - `alone`: it knows no other members.
 * - `bootstrap`: it has begun a cluster of its own.
 * - `cookie`: RabbitMQ rejects its Erlang cookie.
 */
import { lookUp, memberList, processList, status, step, version } from "../commands.ts";
import type { Case, KindOfProblem } from "../finding.ts";

/** What to check, by the error of the attempt to join. The first pattern that matches counts. */
const CHECKS: readonly (readonly [RegExp, string])[] = [
  [
    /member ID arg|member_id/,
    "Compare the file member_id in its data folder with the member list.",
  ],
  [/installed keys|[Ee]ncryption/, "See that all servers have the same gossip encryption key."],
  [/conflicting node ID/, "See if two servers have the same node-id file, as cloned machines do."],
  [/expect value/, "See that all servers have the same bootstrap_expect."],
  [
    /duplicate node name|duplicate address|name conflicts|URLs already|existing URL/,
    "Look for an old member with its name or address.",
  ],
  [/server addition/, "See if a voter has the same cluster address: each needs its own."],
  [/^bootstrap$|Expect disabled/, "See that at most one server is in bootstrap mode."],
  [/create tls config/, "Check the certificates and keys in its retry_join settings."],
  [
    /discovery (?:service )?token/,
    "See if the discovery token was used before: each serves one cluster.",
  ],
  [/BOOTSTRAP_TIMEOUT/, "See if it was still loading its data when the time ran out."],
  [/too many learner/, "Look for a learner that never finished joining."],
  [
    /healthy|been connected|started member/,
    "See which listed members are down: they block a new one.",
  ],
  [/no such host|not resolve host/, "See if the name resolves there, and is spelled right."],
  [/version incompatib/, "Compare the members' versions."],
  [/value mismatch/, "Compare its network, disable and encryption flags with the other servers'."],
  [/wrong datacenter/, "See that all servers have the same datacenter setting."],
  [/rejoin_age_max/, "See how long it was down, and if the others still list it."],
  [/file lock|flocked/, "See if a second process uses its data folder, or the database is huge."],
  [/peer\(s\), wait/, "See that as many members were started as the discovery size says."],
  [/prospective/, "See that the other managers can reach its advertised address."],
  [/AuthorizerNot|AUTHORIZATION/, "See that the controllers' principals are in super.users."],
  [/DUPLICATE_BROKER/, "See if two brokers have the same node.id, or it has only just restarted."],
  [
    /RPC got timed out|waiting for the controller/,
    "See that the controllers have a leader, and that it can reach them at the listed addresses.",
  ],
  [/Authorization Violation/, "See that all servers have the same user and password for routes."],
  [/Mnesia tables/, "See that the other nodes are started too: it waits for them."],
  [/unseal core/, "See that it can reach its seal's key service, and may use the key."],
  [/xisting Raft peers/, "See if the others have a leader: only a leader can add it."],
  [
    /ALPN|none were found|Vault is sealed/,
    "See that it and the leader are initialised and unsealed.",
  ],
  [
    /send answer.*(?:deadline exceeded|timeout)/i,
    "The leader has sent it a challenge, so the address to join is right. Check the network " +
      "between them both ways: the cluster port, and large packets (MTU).",
  ],
  [
    /i\/o timeout|no route to host/,
    "See that the addresses to join are right, and that no firewall blocks their ports.",
  ],
  [
    /raft challenge|bootstrap init call/,
    "See that a server at the addresses to join runs, and is initialised and unsealed. If this " +
      "one was a member before, see if it has lost its data.",
  ],
];

export const NOT_JOINED: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "locked out",
  repeats: true,
  mayPass: true,
  etcdPage: "op-guide/runtime-configuration/",

  words: (found) => {
    // A member whose cookie has changed did join, but is kept out now.
    const hasJoined = found.detail === "changed cookie";
    return {
      brief: `${found.who} ${hasJoined ? "is refused" : "hasn't joined"}`,
      label: hasJoined ? "refused" : "not joined",
      sentence: `${found.who} ${failureOf(found)}.`,
    };
  },
  next: (found) => step(checkOf(found), commandOf(found)),
};

function failureOf({ detail, at, when, tense, until, setup, hasLeft, quoted }: Case): string {
  const end = hasLeft === true ? "never joined, and was removed" : "joined only";
  const joined = until === undefined ? "hasn't joined" : `${end} at ${setup.time(until)}`;
  if (detail === "added") return `was added ${at}, but ${joined}`;

  if (detail === "bootstrap") {
    const why = "more than one server is in bootstrap mode, and each leads a cluster of its own";
    return `${tense("isn't", "wasn't")} added: ${why}`;
  }

  if (detail === "cookie" || detail === "changed cookie") {
    const why = `its Erlang cookie ${tense("differs", "differed")} from that of the others`;
    return `${tense("is", "was")} refused: ${why}`;
  }

  const was = tense("has been", "was");
  if (detail === "listed") return `${was} in the member list ${when} without joining`;

  // A server that is alone may never have tried to join, so don't say that it failed to.
  if (detail === "alone") {
    return `${was} in no Raft cluster ${when}: its Raft ${tense("knows", "knew")} no other members`;
  }

  return `${tense("hasn't been able to", "couldn't")} join ${when}${quoted}`;
}

function commandOf(found: Case): string | undefined {
  const { detail = "" } = found;
  const [, host] = /lookup ([^\s:]+).*no such host/.exec(detail) ?? [];
  if (host !== undefined) return lookUp(host);
  if (detail.includes("version incompatib")) return version(found);
  if (/file lock|flocked/.test(detail)) return processList(found);
  if (/ALPN|sealed|raft challenge|bootstrap init/.test(detail)) return status(found);
  // Suggest no command for a wrong secret or setting, since the member list wouldn't show it.
  const isSetting = /cookie|keys|encrypt|expect |tls config|token|value mism|datacenter|auth|seal/i;
  return isSetting.test(detail) ? undefined : memberList(found);
}

function checkOf({ who, detail = "", setup: { program } }: Case): string {
  if (detail === "cookie" || detail === "changed cookie") {
    return "See that all nodes have the same .erlang.cookie.";
  }

  if (detail === "alone" && (program === "consul" || program === "nomad")) {
    return (
      `See that as many servers run as bootstrap_expect says, and that ${who} has the right ` +
      `addresses to join. If the others have a leader, see that it can reach this server's Raft ` +
      `port. If it is meant to be the only server, see that bootstrap_expect is 1.`
    );
  }

  return (
    CHECKS.find(([words]) => words.test(detail))?.[1] ??
    `See that ${who} runs with the right addresses to join, and who the members are.`
  );
}
