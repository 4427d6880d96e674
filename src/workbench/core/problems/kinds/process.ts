/** The kinds of problem in which a member's process dies, or doesn't do its work. */
import { processList, step, version, onData, status } from "../commands.ts";
import type { Case, KindOfProblem } from "../finding.ts";

/** What to check after a crash: a pattern for the last error, the advice, and perhaps a command. */
const CHECKS: readonly (readonly [RegExp, string, ((found: Case) => string | undefined)?])[] = [
  [/already in use/, "see which process has the port", () => "ss -ltnp"],
  [
    /cannot assign requested/,
    "see if the machine still has that address, and what the name in its URL resolves to",
    () => "ip -brief address",
  ],
  [/(?:bind|socketexception).*permission denied/, "see if the server's user may open that port"],
  [
    /permission denied|not permitted|listing data dir/,
    "see if the server's user may use that file, and the data folder",
    (found) => onData("ls -ld", found),
  ],
  [/o space left|not enough space/, "see how much space is left"],
  [
    /(?:bolt file|create fsm|\.db): invalid argument/,
    "see if the data lies on a shared folder: the database needs a file system with mmap",
    (found) => onData("findmnt -T", found),
  ],
  [
    /JetStream out of/,
    "see if the store's folder exists, can be written, and has space left",
    (found) => onData("df -h", found),
  ],
  [/out of memory|allocate memory/, "see how much memory is left", () => "free -m"],
  [/input\/output error|read-only file system/, "look for disk errors", () => "dmesg -T"],
  [
    /(?:bolt file|\.db|create fsm): timeout|file already locked/,
    "see if a second server uses the same data",
    processList,
  ],
  [
    /downgrade|incompatible|nrecognized msg type|failed to apply request/,
    "see if the server's version is older than that of its data or of the others",
    version,
  ],
  [
    /failed to resolve \S+ to match/,
    "compare its peer URL with its entry in --initial-cluster, and see what both resolve to",
  ],
  [/no such host/, "see if that name resolves, and is spelled right"],
  [/discovery: (?:cl|size|token)/, "see if the discovery token is right and unused"],
  [/available snapshots/, "read why each snapshot failed to load, and keep a copy"],
  [
    /parse peers\.json/,
    "check the form of peers.json: from Raft protocol 3 on, each server has an id and an address",
  ],
  [/too many open files/, "see how many files the server may open"],
  [
    /verify(?:ing)? flags|shadowed by|must be set|to be set|private IPv4|initial.cluster/,
    "check the setting that the error names",
  ],
  [/no such file or directory/, "see if that path exists and is mounted"],
  [/failed to get CA certs/, "see if it can reach the server that it is told to join"],
  [
    /leaderelection lost/,
    "see why etcd didn't answer in time: a slow disk, or no majority",
    () => "iostat -x 1 5",
  ],
  [/^[\w$]+(?:Exception|Error)(?::|$)/, "read the stack trace below that line"],
];

/**
 * A member died of something that no other kind explains. `detail` is its last error, or `at start`
 * if it failed to start. `isFatal` is false if only its Raft has stopped.
 */
export const CRASH: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "named",
  etcdPage: "op-guide/failures/",

  words({ who, whoLed, at, often, quoted, detail, isFatal }) {
    if (detail === "at start") {
      const sentence = `${who} failed to start ${often}.`;
      return { brief: `${who} failed to start`, label: "failed to start", sentence };
    }

    if (isFatal === false) {
      const sentence = `${who} stopped its Raft after an error ${at}${quoted}.`;
      return { brief: `${who} has stopped its Raft`, label: "stopped its Raft", sentence };
    }

    const sentence = `${whoLed} crashed ${often}${quoted}.`;
    return { brief: `${who} crashed`, label: "crashed", sentence };
  },
  next(found) {
    // Go writes the system's errors in small letters, and Java with a capital.
    const error = found.detail ?? "";
    const [, check, command] =
      CHECKS.find(([words]) => words.test(error) || words.test(error.toLowerCase())) ?? [];
    if (check !== undefined) return step(`On ${found.who}, ${check}.`, command?.(found));
    if (found.detail === "at start") {
      return step(`Look for an error in the log of ${found.who}, just after it closed its ports.`);
    }
    const what = found.isFatal === false ? "error" : "crash";
    const read = `On ${found.who}, read the lines before the ${what}.`;
    return step(read, "journalctl -u UNIT -n 100");
  },
};

/** A Vault server runs, but is sealed: its Raft is stopped. */
export const SEALED: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  mayBeEffect: true,

  words: ({ who, when, tense }) => ({
    brief: `${who} is sealed`,
    label: "sealed",
    sentence:
      `${who} ${tense("has been", "was")} sealed ${when}, so it ` +
      `${tense("can't", "couldn't")} vote.`,
  }),
  next: ({ who, setup }) =>
    step(
      `On ${who}, see if it is still sealed, and how far unsealing has got.`,
      `${setup.process ?? "vault"} status`,
      "https://developer.hashicorp.com/vault/docs/concepts/seal",
    ),
};

/** A server wins the election, but then fails to start working as leader. `detail` is its error. */
export const CANNOT_LEAD: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  blames: "named",

  words: ({ who, often, quoted }) => ({
    brief: `${who} failed to take up the lead`,
    label: "failed to take up the lead",
    sentence: `${who} was elected, but failed to take up the lead ${often}${quoted}.`,
  }),
  next: (found) =>
    step(
      "Check what the error names. A wrong setting stops every server that has it.",
      status(found),
    ),
};
