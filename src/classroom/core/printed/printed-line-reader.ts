/**
 * Reads printed lines in their order, and decides what a repeated `members` line means. Each
 * process of a cluster writes it when it starts, and so does each test of a suite: a new cluster
 * begins only if the line names a test, if the names differ, or if the terms begin again.
 */
import { displayText } from "#viewer/core/base/index.ts";
import { RaftFields } from "#viewer/core/protocol/index.ts";
import { PrintedCluster } from "./printed-cluster.ts";
import { type PrintedLine, readLine } from "./printed-line.ts";
import { whySkipped, withPlainFailure } from "./unknown-keys.ts";

/**
 * How many lines must continue the old terms after a repeated `members` line, to show that the
 * cluster goes on. A stopped cluster prints fewer late lines than this.
 */
const GOES_ON_LINES = 10;
const NOTES_LIMIT = 5;
const KNOWN_ROLES = "Write follower, candidate, leader, learner or down.";

/** What a node says of itself in one line. */
interface Claim {
  readonly node: string;
  readonly term: number | undefined;
  readonly role: string | undefined;
}

/** A repeated `members` line whose meaning is still open. */
interface Repeat {
  readonly line: PrintedLine;
  /** How often the line was repeated. Each repeat may be one process that has restarted. */
  count: number;
  /** The newest leader before the line. */
  readonly leader: Claim | undefined;
  linesSince: number;
}

const SENDER_ROLES: ReadonlyMap<string, string> = new Map([
  ["request-vote", "candidate"],
  ["append-entries", "leader"],
  ["heartbeat", "leader"],
]);

export class PrintedLineReader {
  /** How many lines of stopped instances were left out. */
  leftOut = 0;
  /** Sentences about the first few keys and roles that were not understood. */
  readonly notes = new Set<string>();
  #isInTest = false;
  #members: string | undefined;
  /** Each node's last term. */
  readonly #terms = new Map<string, number>();
  #leader: Claim | undefined;
  #repeat: Repeat | undefined;
  /**
   * Lines in which a node went back to term 0, held until we know whether a new cluster has begun.
   */
  readonly #held = new Map<string, PrintedLine>();
  #cluster = this.#newCluster();

  /**
   * Reads a line, and returns the frames that are now ready, or undefined if it is not about Raft.
   * `isJoining` means that the line comes from a process that joins the running cluster.
   */
  read(text: string, isJoining = false): readonly string[] | undefined {
    const line = readLine(this.#isInTest ? withPlainFailure(text) : text);
    if (line === undefined) {
      this.#note(whySkipped(text));
      return undefined;
    }

    const { mark, unknownRole } = line;
    if (mark?.type === "test") this.#isInTest = true;
    if (mark?.type === "failed" || mark?.type === "passed") this.#isInTest = false;
    if (unknownRole !== undefined) {
      this.#note(`The role "${displayText(unknownRole, 40)}" is unknown. ${KNOWN_ROLES}`);
    }

    if (line.members !== undefined) return this.#onMembers(line, line.members, isJoining);

    const claim = claimIn(line);
    if (claim === undefined) return this.#cluster.frames(line);

    const frames =
      this.#repeat === undefined
        ? this.#cluster.frames(line)
        : this.#decide(this.#repeat, claim, line);

    const { node, term = 0, role } = claim;
    if (term > 0) this.#terms.set(node, term);
    if (role === "leader" && term >= (this.#leader?.term ?? 0)) this.#leader = claim;
    return frames;
  }

  /** Releases the frames of the lines that were held back. */
  flush(): readonly string[] {
    const frames = [...this.#held.values()].flatMap((line) => this.#cluster.frames(line));
    this.#held.clear();
    return frames;
  }

  #note(sentence: string | undefined): void {
    if (sentence !== undefined && this.notes.size < NOTES_LIMIT) this.notes.add(sentence);
  }

  #onMembers(line: PrintedLine, names: readonly string[], isJoining: boolean): readonly string[] {
    const members = JSON.stringify(names.toSorted());
    if (members !== this.#members || line.mark !== undefined) {
      this.#members = members;
      return [...this.flush(), ...this.#begin(line)];
    }

    if (isJoining) return [];
    // If the program prints no terms, assume a new cluster once the old one has had a leader.
    if (this.#terms.size === 0) return this.#leader === undefined ? [] : this.#begin(line);

    if (this.#repeat?.linesSince === 0) {
      this.#repeat.count += 1;
    } else {
      this.#repeat = { line, count: 1, leader: this.#leader, linesSince: 0 };
    }

    return [];
  }

  #decide(repeat: Repeat, claim: Claim, line: PrintedLine): readonly string[] {
    const { node, term } = claim;
    const after = (frames: readonly string[]): readonly string[] => [
      ...frames,
      ...this.#cluster.frames(line),
    ];
    if (term === 0 && this.#terms.has(node)) {
      this.#held.set(node, line);
      return this.#held.size > repeat.count ? this.#begin(repeat.line) : [];
    }

    if (term === undefined || term === 0) return after(this.#held.has(node) ? this.flush() : []);
    if (term < (this.#terms.get(node) ?? 0) || repeatsElection(repeat, claim)) {
      return after(this.#begin(repeat.line));
    }

    repeat.linesSince += 1;
    if (repeat.linesSince >= GOES_ON_LINES) this.#repeat = undefined;
    return after(this.flush());
  }

  #newCluster(): PrintedCluster {
    return new PrintedCluster(() => {
      this.leftOut += 1;
    });
  }

  #begin(line: PrintedLine): readonly string[] {
    this.#terms.clear();
    this.#leader = undefined;
    this.#repeat = undefined;
    this.#cluster = this.#newCluster();
    return [...this.#cluster.frames(line), ...this.flush()];
  }
}

/** Whether the node is candidate or leader in a term that was won before the `members` line. */
function repeatsElection({ leader, linesSince }: Repeat, { node, term = 0, role }: Claim): boolean {
  if (term > (leader?.term ?? 0)) return false;
  if (role === "candidate") return term === 1;
  return role === "leader" && linesSince === 0 && node !== leader?.node;
}

/**
 * The term and role that a line shows. Replies are ignored, since they may be printed very late.
 */
function claimIn({ message, sent }: PrintedLine): Claim | undefined {
  if (message === undefined || message.type === "state") return undefined;
  if (message.type === "nodechange") {
    const { uuid, raft, state } = message.node;
    return state === "inactive" ? undefined : { node: uuid, term: raft?.term, role: state };
  }
  const role = SENDER_ROLES.get(message.details);
  if (role === undefined) return undefined;
  const { term } = sent?.fields ?? new RaftFields(message);
  return term === undefined ? undefined : { node: message.source, term, role };
}
