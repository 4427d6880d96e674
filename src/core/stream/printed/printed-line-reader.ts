/**
 * Reads printed lines in their order, and decides what a repeated `members` line means. Each
 * process of a cluster writes it when it starts, and so does each test of a suite: a new cluster
 * begins only if the names differ, or if the terms begin again.
 */
import { type Message, decode, finite } from "../protocol/index.ts";
import { readLine } from "./printed-line.ts";

/** A cluster that was stopped sends fewer late messages. */
const GOES_ON_LINES = 10;

/** What a node says of itself in one line. */
interface Claim {
  readonly node: string;
  readonly term: number | undefined;
  readonly role: string | undefined;
}

/** A repeated `members` line whose meaning is still open. */
interface Repeat {
  readonly frame: string;
  /** How often it came: each time one process may have started again. */
  count: number;
  /** The newest leader before it. */
  readonly leader: Claim | undefined;
  linesSince: number;
}

const SENDER_ROLES: ReadonlyMap<string, string> = new Map([
  ["request-vote", "candidate"],
  ["append-entries", "leader"],
  ["heartbeat", "leader"],
]);

export class PrintedLineReader {
  #members: string | undefined;
  /** By node: its last term. */
  readonly #terms = new Map<string, number>();
  #leader: Claim | undefined;
  #repeat: Repeat | undefined;
  /** By node: its frame that went back to term 0, in this cluster or in the next. */
  readonly #held = new Map<string, string>();

  /**
   * The frames that are due; undefined if the line says nothing of Raft. `isJoining`: its writer
   * is known to be one more process of a cluster that runs.
   */
  read(line: string, isJoining = false): readonly string[] | undefined {
    const found = readLine(line);
    if (found === undefined) return undefined;
    const { frame, members } = found;
    if (members !== undefined) return this.#onMembers(frame, members, isJoining);
    const [read] = decode(frame);
    const claim = read?.ok === true ? claimIn(read.value) : undefined;
    if (claim === undefined) return [frame];
    const frames = this.#repeat === undefined ? [frame] : this.#decide(this.#repeat, claim, frame);
    const { node, term = 0, role } = claim;
    if (term > 0) this.#terms.set(node, term);
    if (role === "leader" && term >= (this.#leader?.term ?? 0)) this.#leader = claim;
    return frames;
  }

  /** The frames that still wait when the lines end. */
  flush(): readonly string[] {
    const frames = [...this.#held.values()];
    this.#held.clear();
    return frames;
  }

  #onMembers(frame: string, names: readonly string[], isJoining: boolean): readonly string[] {
    const members = JSON.stringify(names.toSorted());
    if (members !== this.#members) {
      this.#members = members;
      return [...this.flush(), ...this.#begin(frame)];
    }
    if (isJoining) return [];
    // Without terms nothing will show that the cluster goes on.
    if (this.#terms.size === 0) return this.#leader === undefined ? [] : this.#begin(frame);
    if (this.#repeat?.linesSince === 0) this.#repeat.count += 1;
    else this.#repeat = { frame, count: 1, leader: this.#leader, linesSince: 0 };
    return [];
  }

  #decide(repeat: Repeat, claim: Claim, frame: string): readonly string[] {
    const { node, term } = claim;
    if (term === 0 && this.#terms.has(node)) {
      this.#held.set(node, frame);
      return this.#held.size > repeat.count ? this.#begin(repeat.frame) : [];
    }
    if (term === undefined || term === 0)
      return this.#held.has(node) ? [...this.flush(), frame] : [frame];
    if (term < (this.#terms.get(node) ?? 0) || repeatsElection(repeat, claim))
      return [...this.#begin(repeat.frame), frame];
    repeat.linesSince += 1;
    if (repeat.linesSince >= GOES_ON_LINES) this.#repeat = undefined;
    return [...this.flush(), frame];
  }

  #begin(frame: string): readonly string[] {
    this.#terms.clear();
    this.#leader = this.#repeat = undefined;
    return [frame, ...this.flush()];
  }
}

/** The node wants to lead a term that was won before the `members` line. */
function repeatsElection({ leader, linesSince }: Repeat, { node, term = 0, role }: Claim): boolean {
  if (term > (leader?.term ?? 0)) return false;
  if (role === "candidate") return term === 1;
  return role === "leader" && linesSince === 0 && node !== leader?.node;
}

/** Replies say nothing here: they may be printed long after they were sent. */
function claimIn(message: Message): Claim | undefined {
  if (message.type === "state") return undefined;
  if (message.type === "nodechange") {
    const { uuid, raft, state } = message.node;
    return { node: uuid, term: raft?.term, role: state };
  }
  const { source, details, payload = {} } = message;
  const role = SENDER_ROLES.get(details);
  const term = finite(payload["term"] ?? payload["Term"]) ?? 0;
  return role === undefined || term === 0 ? undefined : { node: source, term, role };
}
