/** Patterns for the lines in which Redpanda reports a problem. */
import { type SignPattern, tellsOf } from "../sign.ts";
import { node } from "./facts.ts";

/** The `[shard 0]` prefix. Its number is padded on machines with more than ten cores. */
export const SHARD = String.raw`^\[shard +\d+[^\]]*\] `;
/**
 * A Raft line's prefix: `[shard 0:raft] raft - [group_id:4, {kafka/orders/0}] vote_stm.cc:443 - `.
 */
export const RAFT = String.raw`${SHARD}raft - \[group_id: ?\d+, \{([^}]*)\}\] \S+ - `;
/** Captures a node's id from `{id: 2, revision: 441}`. The numbers may have braces of their own. */
export const NODE = String.raw`\{id: \{?(\d+)\}?, revision: \{?-?\d+\}?\}`;

const after = (words: string): RegExp => new RegExp(`${SHARD}.*?${words}`);
const MAIN = "[shard 0] main - application.cc:1 - ";
const CLUSTER = "[shard 0] cluster - members_manager.cc:1 - ";
const GROUP = "[shard 0] raft - [group_id:0, {redpanda/controller/0}] consensus.cc:1 - ";

export const REDPANDA_SIGNS: readonly SignPattern[] = [
  tellsOf("lost-data", {
    sample: `${MAIN}Cluster UUID mismatch. Controller log value: {a}`,
    pattern: after("Cluster UUID mismatch"),
    read: () => ({ detail: "mixed", lastsUntilRestart: true, basis: "inferred" }),
  }),
  tellsOf("not-a-member", {
    sample: `${MAIN}Configured node ID 2 doesn't match stored node ID 1`,
    pattern: after("doesn't match stored node ID"),
    read: () => ({ detail: "id", lastsUntilRestart: true }),
  }),
  tellsOf("lost-data", {
    sample: `${GROUP}Inconsistency detected between KVStore last_applied offset(9)`,
    pattern: after("Inconsistency detected between KVStore"),
    read: () => ({ basis: "inferred" }),
  }),
  tellsOf("removed", {
    sample: `${CLUSTER}Preventing decommissioned node 3 with UUID a from joining`,
    pattern: after(String.raw`Preventing decommissioned node \{?(\d+)`),
    read: ([, id]) => ({ peer: node(id) }),
  }),
  tellsOf("wrong-address", {
    sample: `${GROUP}got heartbeat reply from a different node id 4 (expected 2)`,
    pattern: after(String.raw`reply from a different node id .*\(expected \{?(\d+)`),
    read: ([, id]) => ({ detail: "answers", peer: node(id), fades: true }),
  }),
  tellsOf("not-joined", {
    sample: `${CLUSTER}Error joining cluster using {host: a} seed server - timeout`,
    words: ["Error joining c", "Error registering", "bootstrap info", "list mismatch, "],
    pattern: after(
      " - ((?:Error (?:joining cluster|registering (?:node )?UUID|requesting cluster boot)|" +
        "Cluster bootstrap info failed|seed server list mismatch).*)",
    ),
    read: ([, detail]) => ({ detail }),
  }),
  tellsOf("not-joined", {
    // Don't blame the writer, which may only be forwarding another node's request.
    sample: `${CLUSTER}Error while dispatching join request to leader node - timeout`,
    words: ["dispatching join"],
    pattern: after(" - (Error while dispatching join request to leader node.*)"),
    read: ([, detail]) => ({ peer: "", detail, basis: "hinted" }),
  }),
  tellsOf("not-joined", {
    sample: `${CLUSTER}Next cluster join attempt in 5367 milliseconds`,
    words: ["cluster join attempt"],
    pattern: after(" - (Next cluster join attempt in .*)"),
    read: ([, detail]) => ({ detail, basis: "hinted" }),
  }),
  tellsOf("quota", {
    // Redpanda logs this alert at most once an hour, and never logs its end.
    sample:
      `${CLUSTER}storage space alert: free space at 0.1% on /data. Please adjust retention ` +
      "policies as needed to allow writing again",
    pattern: after("storage space alert.* allow writing again"),
    read: () => ({ detail: "disk", basis: "inferred" }),
  }),
  tellsOf("behind", {
    sample: `${GROUP}Node {id: 2, revision: 0} recovery failed - timeout`,
    pattern: new RegExp(`${RAFT}Node ${NODE} recovery failed`),
    read: ([, group, id]) => ({ group, peer: node(id), basis: "inferred", fades: true }),
  }),
  tellsOf("no-majority", {
    sample: `${CLUSTER}unable to refresh health metadata, no leader controller`,
    pattern: after("no leader controller"),
    read: () => ({ basis: "inferred", needsNoLeader: true }),
  }),
  tellsOf("crash", {
    // Quote only the first sentence about a crash loop, because the rest may advise deleting a
    // file.
    sample: `${MAIN}Crash loop detected. Too many consecutive crashes 6`,
    words: ["Crash loop det", "Assert failure", "during startup:", "Failed to allocate #"],
    pattern: after(
      "(Crash loop detected|(?:Assert failure|Failure during startup):(?!.*o space left).*|" +
        String.raw`Failed to allocate \d+ bytes)`,
    ),
    read: ([, detail]) => ({ detail, isFatal: true }),
  }),
  tellsOf("no-majority", {
    sample: `${GROUP}Vote failed`,
    pattern: new RegExp(`${RAFT}(?:\\[pre-vote: \\w+\\] )?[Vv]ote failed`),
    read: ([, group]) => ({ group, detail: "timeouts", namesGroup: true, basis: "symptom" }),
  }),
];
