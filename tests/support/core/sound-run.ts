/** For tests: a random run of a sound Raft, printed in any of the conventions that programs use. */
import { randomFrom } from "#viewer/core/base/index.ts";
import { type Step, TEST, appends, applies, asks } from "./lab-script.ts";

/** How an index that counts from 1 is printed. */
const COUNTING = {
  fromOne: (index: number) => index,
  fromZero: (index: number) => index - 1,
  minusOneForNone: (index: number) => index || -1,
  lengthWithDummy: (index: number) => index + 1,
};

type Counting = keyof typeof COUNTING;

export interface Dialect {
  readonly appends: Counting;
  readonly commits: Counting;
  readonly votes: Counting;
  /** Undefined if no states are printed. */
  readonly states: Counting | undefined;
  readonly entries: "list" | "bytes" | "count" | "commands" | "absent";
  readonly asksItself: boolean;
  readonly repliesLag: boolean;
}

interface Node {
  readonly name: string;
  term: number;
  log: number[];
  commit: number;
}

export class SoundRun {
  readonly lines: Step[] = [TEST];
  readonly #dialect: Dialect;
  readonly #random: () => number;
  readonly #nodes = TEST.members.map((name): Node => ({ name, term: 0, log: [], commit: 0 }));

  /** The seed alone decides who leads and what the logs hold. */
  constructor(seed: number, dialect: Dialect) {
    this.#dialect = dialect;
    this.#random = randomFrom(seed);
    for (const node of this.#nodes) this.#report(node, "follower");
    for (let term = 1; term <= 6; term += 1) {
      const others = [...this.#nodes];
      const [node] = others.splice(this.#below(3), 1);
      if (node !== undefined && this.#wins(node, others, term)) this.#lead(node, others);
    }
    this.lines.push({ passed: true });
  }

  #wins(node: Node, others: readonly Node[], term: number): boolean {
    const { votes, asksItself } = this.#dialect;
    const endOf = ({ log }: Node) => [COUNTING[votes](log.length), log.at(-1) ?? 0] as const;
    const rankOf = ({ log }: Node): number => (log.at(-1) ?? 0) * 1_000 + log.length;
    node.term = term;
    this.#report(node, "candidate");

    for (const voter of others) {
      const voteGranted = rankOf(node) >= rankOf(voter);
      // A rival gives its vote away before its request to itself is even printed.
      const isRival = this.#below(2) === 0 && asksItself && voteGranted;
      if (isRival) this.lines.push(asks(voter.name + node.name, term, endOf(voter), false));
      const reply = { voteGranted, term: this.#dialect.repliesLag ? voter.term : term };
      this.lines.push(asks(node.name + voter.name, term, endOf(node), reply));
      if (isRival) this.lines.push(asks(voter.name + voter.name, term, endOf(voter), false));
      voter.term = term;
      this.#report(voter, "follower");
    }

    if (asksItself) this.lines.push(asks(node.name + node.name, term, endOf(node), true));
    return others.some((voter) => rankOf(node) >= rankOf(voter));
  }

  #lead(leader: Node, others: readonly Node[]): void {
    const { log, term } = leader;
    const followers = others.map((node) => ({ node, before: log.length }));
    this.#report(leader, "leader");

    for (let rounds = 1 + this.#below(4); rounds > 0; rounds -= 1) {
      log.push(...Array.from({ length: this.#below(3) }, () => term));
      this.#report(leader, "leader");

      for (const follower of followers.filter(() => this.#below(3) > 0)) {
        while (!this.#append(leader, follower.node, follower.before)) follower.before -= 1;
        follower.before = log.length;
        follower.node.log = log.every((each, n) => follower.node.log[n] === each)
          ? follower.node.log
          : [...log];
        this.#commit(follower.node, leader.commit, "follower");
        if (log.at(-1) === term) this.#commit(leader, log.length, "leader");
      }
    }

    this.#report(leader, "follower");
    this.lines.push(1_000);
  }

  #append({ name, log, term, commit }: Node, to: Node, before: number): boolean {
    const { appends: counting, commits, entries: form } = this.#dialect;
    const terms = log.slice(before);
    const isMatch = to.log[before - 1] === log[before - 1];
    const prev = [COUNTING[counting](before), log[before - 1] ?? 0] as const;
    const call = appends(name + to.name, term, prev, terms, isMatch, COUNTING[commits](commit));
    const [request, reply] = call as [object, object];

    const forms = {
      bytes: "AAEC",
      count: terms.length,
      commands: terms.map(String),
      absent: undefined,
    };

    this.lines.push(form === "list" ? request : { ...request, entries: forms[form] }, reply);
    return isMatch;
  }

  #commit(node: Node, index: number, role: string): void {
    for (; node.commit < index; node.commit += 1) {
      this.lines.push(applies(node.name, node.commit + 1, node.log[node.commit]));
    }
    this.#report(node, role);
  }

  #report({ name, term, log, commit }: Node, role: string): void {
    const { states } = this.#dialect;
    if (states === undefined) return;
    const commitIndex = states === "lengthWithDummy" ? commit : COUNTING[states](commit);
    const end = { lastLogIndex: COUNTING[states](log.length), lastLogTerm: log.at(-1) ?? 0 };
    this.lines.push({ node: name, role, term, commitIndex, ...end });
  }

  #below(limit: number): number {
    return Math.floor(this.#random() * limit);
  }
}
