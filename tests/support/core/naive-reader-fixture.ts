/** For tests: a reader of the wire format that uses no code under test. */
import type { Message, NodeReport, RaftFacts } from "#viewer/core/protocol/index.ts";

export type Step = Message | "reconnected";

interface Believed {
  uuid: string;
  name: string;
  addr: string;
  role: string;
  inactive: boolean;
  current: boolean;
  words: string[];
  torn: boolean;
  ghost: boolean;
  fromBefore: boolean;
  listed: boolean;
  changedAt: number | undefined;
  raft: unknown;
}

/** docs/reference/export-api.md, followed as a person would with pencil and paper. */
export class NaiveReader {
  nodes: Believed[] = [];
  origin: unknown = undefined;
  hasReport = false;
  since: number | undefined = undefined;

  /** Leaders of which `unknown` was said last. */
  doubted = new Set<Believed>();

  /** Members that were removed on this connection. */
  former: Believed[] = [];
  /** Those of them that a `delete` removed. */
  deleted = new Set<Believed | undefined>();

  /** Whether this connection leaves out blank states, once it has shown that. */
  omitsBlanks: boolean | "maybe" | undefined = undefined;
  /** Nodes that were listed without a state, and have got none since. */
  stateless = new Set<Believed>();

  read(step: Step, at: number): void {
    const members = this.nodes.filter((node) => !node.ghost);
    if (step === "reconnected") {
      for (const node of this.nodes) node.fromBefore = true;
      this.doubted.clear();
      this.former = [];
      this.omitsBlanks = undefined;
      this.hasReport = false;
      this.origin = undefined;
      this.since = undefined;
    } else if (step.type === "event") {
      const sender = this.find(step.source);
      if (sender && !sender.inactive && step.details === "heartbeat") this.beat(sender, at);
      for (const uuid of [step.source, step.target]) {
        const former = this.former.findLast((node) => node.uuid === uuid);
        // The steps take less than a second, so only a request for votes brings a member back.
        if (former && (uuid !== step.source || step.details !== "request-vote")) continue;
        const name = former?.name ?? "";
        if (uuid !== "" && !this.find(uuid)) this.nodes.push({ ...ghost(uuid), name });
      }
    } else {
      this.change(step, at);
    }

    this.former.push(...members.filter((node) => !this.nodes.includes(node)));
    for (const node of this.doubted) if (!this.nodes.includes(node)) this.doubted.delete(node);
    const leaders = this.nodes.filter(
      (node) => leads(node) && !node.words.some((word) => /^isolated$/i.test(word)),
    );
    if (leaders.length > this.doubted.size) this.depose(at);

    if (!this.nobodyLeads()) {
      this.since = undefined;
    } else {
      this.since ??= at;
    }
  }

  private beat(sender: Believed, at: number): void {
    if (this.omitsBlanks === "maybe") this.stateless.delete(sender);
    if (this.doubted.delete(sender)) return;
    // A follower in term 0 has only said that it exists.
    if (this.doubted.size === 0 && (sender.raft as RaftFacts | undefined)?.term !== 0) return;
    if (sender.role === "follower") this.doubted.add(sender);
    this.depose(at);
  }

  private depose(at: number): void {
    for (const node of this.doubted) {
      Object.assign(node, { role: "unknown", torn: false, changedAt: at });
    }
    this.doubted.clear();
  }

  private find(uuid: string): Believed | undefined {
    return this.nodes.find((node) => node.uuid === uuid);
  }

  private noteBlanks(reports: readonly NodeReport[], isList: boolean, at: number): void {
    if (reports.some(({ state }) => state === "" || /\bfollower\b/i.test(state ?? ""))) {
      for (const node of this.omitsBlanks === true ? this.nodes : []) {
        if (node.role !== "follower" || node.current) continue;
        Object.assign(node, { role: "unknown", torn: false, changedAt: at });
      }
      this.omitsBlanks = false;
      return;
    }

    const hasState = reports.some(({ state }) => state !== undefined);
    if (isList && hasState && reports.some(lacksState)) this.omitsBlanks ??= "maybe";
    const knowsPeer = reports.some(
      ({ state }) => state !== undefined && (!/current/i.test(state) || /inactive/i.test(state)),
    );
    if (this.omitsBlanks !== "maybe" || !knowsPeer) return;

    this.omitsBlanks = true;
    for (const node of this.nodes) {
      const isBlank = this.stateless.has(node) && !node.fromBefore && node.name && node.addr;
      if (isBlank) this.describe({ uuid: node.uuid, state: "" }, at, false);
    }
  }

  private change(message: Exclude<Message, { type: "event" }>, at: number): void {
    if (message.type === "state") {
      this.noteBlanks(message.nodes, true, at);
    } else if (message.action !== "delete") {
      this.noteBlanks([message.node], false, at);
    }

    if (message.type === "state") {
      if (message.origin) this.origin = message.origin;
      // A cluster that exports has at least one node: this says nothing.
      if (message.nodes.length === 0) return;
      this.nodes = this.nodes.filter(
        (node) => message.partial || message.nodes.some(({ uuid }) => uuid === node.uuid),
      );
      for (const report of message.nodes) {
        this.describe(report, at, message.partial !== true).listed ||= message.partial !== true;
      }
    } else if (message.action === "delete") {
      this.deleted.add(this.find(message.node.uuid));
      this.nodes = this.nodes.filter((node) => node.uuid !== message.node.uuid);
    } else if (message.action === "add" || !this.isDeletedAndDown(message.node)) {
      const isAdded = !this.find(message.node.uuid);
      const hasList = this.nodes.some((node) => node.listed && !node.fromBefore);
      this.describe(message.node, at, isAdded && hasList).listed ||= isAdded && hasList;
    }

    this.hasReport = true;
  }

  private isDeletedAndDown({ uuid, state = "" }: NodeReport): boolean {
    const former = this.former.findLast((node) => node.uuid === uuid);
    if (!former || !this.deleted.has(former) || this.find(uuid)?.ghost === false) return false;
    return /(^|\|)\s*inactive\s*($|\|)/i.test(state);
  }

  /** Every member was named, and each of them said that it does not lead. */
  private nobodyLeads(): boolean {
    const members = this.nodes.filter((node) => !node.ghost);
    const says = (node: Believed, word: string): boolean =>
      node.words.some((other) => other.toLowerCase() === word);
    const voters = members.filter((node) => !says(node, "learner"));
    const isDown = (node: Believed): boolean =>
      !node.fromBefore && (node.inactive || says(node, "isolated"));
    const others = voters.filter((node) => !isDown(node));
    if (members.some((node) => leads(node) && !isDown(node))) return false;

    if (!members.some((node) => node.listed && !node.fromBefore) || voters.length === 0) {
      return false;
    }

    if (others.some((node) => node.fromBefore || ["leader", "unknown"].includes(node.role))) {
      return false;
    }

    // One node that sees less than a majority does not know what the others do.
    const sees = others.filter((node) => !says(node, "unreachable")).length;
    return (
      !members.some((node) => node.current && !node.fromBefore && !node.raft) ||
      2 * sees > voters.length
    );
  }

  private describe(sent: NodeReport, at: number, isListed: boolean): Believed {
    const report = this.omitsBlanks === true && lacksState(sent) ? { ...sent, state: "" } : sent;
    const known = this.find(report.uuid);
    const node = known ?? ghost(report.uuid);
    if (!known) this.nodes.push(node);
    if (node.fromBefore) node.listed = false;
    const before = statusWords(node);
    if (report.commonName !== undefined) node.name = report.commonName;
    if (report.addr !== undefined) node.addr = report.addr;
    const { role } = node;
    const isFirst = node.ghost || node.fromBefore;
    if (report.state === undefined && isFirst && (isListed || lacksState(report))) {
      this.stateless.add(node);
      if (node.fromBefore) readState(node, "unknown");
    }

    if (report.state !== undefined) {
      this.stateless.delete(node);
      readState(node, report.state);
      if (leads(node) && /(^|\|)\s*unknown\s*($|\|)/i.test(report.state)) {
        this.doubted.add(node);
      } else {
        this.doubted.delete(node);
      }
    }

    if (report.raft !== undefined) {
      node.raft = report.raft;
    } else if (IN_NEW_TERM.test(`${role} ${node.role}`)) {
      node.raft = withoutTerm(node.raft);
    }

    if (known && !node.ghost && statusWords(node) !== before) node.changedAt = at;
    node.ghost = false;
    return node;
  }
}

const lacksState = ({ commonName, addr, state }: NodeReport): boolean =>
  Boolean(commonName && addr) && state === undefined;

const leads = (node: Believed): boolean =>
  node.role === "leader" && !node.inactive && !node.fromBefore;

function statusWords({ role, inactive, words }: Believed): string {
  const flags = new Set(words.map((word) => word.toLowerCase()));
  // A leader leads on while the source can't reach it: the others say so.
  const isUnreachable = flags.has("unreachable") && (role !== "leader" || inactive);
  return `${role} ${inactive} ${flags.has("isolated")} ${isUnreachable}`;
}

function ghost(uuid: string): Believed {
  return {
    uuid,
    name: "",
    addr: "",
    role: "unknown",
    inactive: false,
    current: false,
    words: [],
    torn: false,
    ghost: true,
    fromBefore: false,
    listed: false,
    changedAt: undefined,
    raft: undefined,
  };
}

const IN_NEW_TERM = /^(unknown|follower) (candidate|leader)$|^leader candidate$/;
function withoutTerm(raft: unknown): unknown {
  const entries = Object.entries(raft ?? {}).filter(([name]) => !/^(term|votedFor)$/.test(name));
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}
const FLAGS = ["isolated", "unreachable", "learner"];
const ROLES = ["leader", "candidate", "follower"];

/** Rule 4, and the row about `unknown`. */
function readState(node: Believed, text: string): void {
  const words = text
    .split("|")
    .map((word) => word.trim())
    .filter((word) => word !== "");

  const has = (word: string): boolean => words.some((other) => other.toLowerCase() === word);
  const claimed = ROLES.filter((role) => has(role));
  const known = new Set([...ROLES, ...FLAGS, "inactive", "current", "unknown"]);
  const strange = [...FLAGS.filter(has), ...words.filter((word) => !known.has(word.toLowerCase()))];
  const forgotten = node.fromBefore;
  node.fromBefore = false;

  if (claimed.length === 0 && has("unknown")) {
    if (forgotten) {
      Object.assign(node, {
        role: "unknown",
        inactive: false,
        current: false,
        words: [],
        torn: false,
      });
    }

    if (has("inactive")) node.inactive = true;
    if (has("current")) node.current = true;
    if (strange.length > 0) node.words = strange;
    return;
  }

  const blank = !has("inactive") && strange.length === 0;
  if (claimed[0] !== undefined) {
    node.role = claimed[0];
  } else if (!has("inactive")) {
    node.role = blank ? "follower" : "unknown";
  }

  node.inactive = has("inactive");
  node.current = has("current");
  node.words = strange;
  node.torn = claimed.length > 1;
}
