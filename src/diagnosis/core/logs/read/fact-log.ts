/** Collects the facts and the signs of problems found in log lines, each with its file and line. */
import { FactRecord, termIn } from "./records/fact-record.ts";
import { storeLine } from "./records/line-record.ts";
import { sharedName } from "./records/shared-names.ts";
import { packFacts, packSigns, unpackFacts, unpackSigns } from "./records/packed-records.ts";
import type { LineSigns, LogSystem, LoggedFact, OwnedFact } from "./log-fact.ts";
import type { LogTime } from "./log-time.ts";
import type { CandidateLine } from "./message-finder.ts";
import { productIn } from "./products.ts";
import { SignLog } from "./signs/sign-log.ts";
import type { LoggedSign } from "./records/sign-record.ts";
import { factsOfSign, signsIn } from "./signs/signs-in-line.ts";
import { SYSTEMS, systemsFrom } from "./systems/index.ts";
import { keptOf } from "./records/kept-facts.ts";
import type { Repeat } from "./search/statement.ts";
import { type TermLines, keepTermLine } from "./term-lines.ts";
import { machineAmong } from "./wrappers/writer-labels.ts";

export type FactPlace = Pick<LoggedFact, "file" | "line" | "time" | "source">;

const NO_FACTS: readonly OwnedFact[] = [];
const WEIGHTS = { election: 3, group: 2 } as const;
/** Matches the debris that a pattern captures instead of a name when a line was cut off. */
const CUT_NAME = /^["{]|^\[cut|>$/;

/**
 * Identifies a line's writer by source and program. The program matters in the log of a whole
 * machine, where other programs' lines don't show that the member is alive.
 */
export function writerOf(line: {
  readonly source: string;
  readonly program?: string | undefined;
}): string {
  return line.program === undefined ? line.source : `${line.source}\n${line.program}`;
}

export class FactLog {
  readonly facts: FactRecord<unknown>[] = [];
  /** All systems, with the most recently matched one first. */
  likely = SYSTEMS;
  /** For each source, the machine that its lines named most recently. */
  readonly machines = new Map<string, { readonly name: string; readonly at: number }>();
  readonly termLines: TermLines = { courses: new Map(), silences: new Map() };
  readonly #signs = new SignLog();
  /** The product (Consul, Nomad or Vault) that last wrote to each source. */
  readonly products = new Map<string, string>();
  readonly #shared = new Set<string>();
  /** The system of each writer's last fact. */
  readonly #writers = new Map<string, LogSystem>();
  /** The system of each writer that has logged only routine lines. Used to attribute a crash. */
  readonly #suspects = new Map<string, LogSystem>();
  /** The terms that had an election. An election without a known term gets a negative number. */
  readonly #elections = new Set<number>();
  readonly #groups = new Set<string>();
  #lastElection = -1;
  #lastSource = { file: "", host: "", source: "" };

  get signs(): readonly LoggedSign[] {
    return this.#signs.signs;
  }

  /** The number of facts and signs so far, including repeated signs. */
  get count(): number {
    return this.facts.length + this.#signs.count;
  }

  /** An estimate of the memory that the history will need, in units of one fact. */
  get weight(): number {
    const more = WEIGHTS.election * this.#elections.size + WEIGHTS.group * this.#groups.size;
    return this.facts.length + this.signs.length + more;
  }

  hasWriter(source: string, program: string | undefined): boolean {
    return this.#writers.has(writerOf({ source, program }));
  }

  /**
   * Stores a line's facts and signs, and returns whether it has any. `isCut` says that the end of
   * the line is missing.
   */
  add(place: FactPlace, candidate: CandidateLine, isCut: boolean): boolean {
    const { source } = place;
    const { text, found, line } = candidate;
    const program = sharedName(line.program) ?? this.#productOf(source, candidate);
    const writer = writerOf({ source, program });

    const known = found?.facts?.length ? found.system : this.#writers.get(writer);
    let facts = found?.facts ?? NO_FACTS;
    if (isCut) facts = survivorsOfCut(facts);
    const told = withCause(findSigns(candidate, facts, known), candidate.cause);
    const system = known ?? this.#guessSystem(writer, found, told);

    if (told !== undefined) {
      const trusted = isCut ? withoutCutPeers(told) : told;
      const implied = this.#addSigns(place, program, text, trusted, known === undefined);
      if (implied.length > 0) facts = facts.concat(implied);
    }

    if (system === undefined || facts.length === 0) return told !== undefined;

    this.#noticeMachine(place, line);
    this.#noticeSystem(writer, system);
    this.#addFacts(place, program, candidate, facts, system);
    return true;
  }

  /**
   * Guesses the system of a writer that has logged no fact yet, from the line's signs. A crash that
   * fits any system goes to the one whose routine lines the writer has logged, which is noted here.
   */
  #guessSystem(
    writer: string,
    found: CandidateLine["found"],
    told: LineSigns | undefined,
  ): LogSystem | undefined {
    if (found?.facts !== undefined) this.#suspects.set(writer, found.system);
    if (told === undefined) return undefined;

    const isFatal = told.signs.some((sign) => sign.isFatal);
    return told.system ?? (isFatal ? this.#suspects.get(writer) : undefined);
  }

  /**
   * Stores a line's signs, and returns the facts that they imply. `isFirst` says that the writer
   * has logged nothing about Raft before.
   */
  #addSigns(
    { file, line, source, time }: FactPlace,
    program: string | undefined,
    text: string,
    { signs, said }: LineSigns,
    isFirst: boolean,
  ): readonly OwnedFact[] {
    let implied = NO_FACTS;
    for (const sign of signs) {
      const isNew = this.#signs.add({ file, line, time, source, program, sign, text, said });
      const more = factsOfSign(sign, { isNew, isFirst });
      if (more.length > 0) implied = implied.concat(more);
    }
    return implied;
  }

  #addFacts(
    { file, line, source, time }: FactPlace,
    program: string | undefined,
    { text, line: { pid, alike, repeat, message } }: CandidateLine,
    facts: readonly OwnedFact[],
    { name: system }: LogSystem,
  ): void {
    for (let at = 0; at < facts.length; at += 1) {
      const { fact, member, group: said } = facts[at] as OwnedFact;
      const group = sharedName(said);
      const logged = { file, line, time, source, system, program, pid, member, group };
      const kept = repeat?.kept[at] ?? keptOf(fact, alike?.lastFacts, at);
      const record = new FactRecord(storeLine(logged, undefined), kept, termIn(fact));
      this.#keep(record);
      keepTermLine(this.termLines, record, text, message);
      this.#signs.notice(source, kept);
    }
  }

  pack() {
    const facts = packFacts(this.facts);
    const signs = packSigns(this.#signs.signs);
    const { products, machines, termLines } = this;
    return { facts, signs, products, machines, termLines };
  }

  /** Adds the facts and signs that another thread has read from other files. */
  absorb({ facts, signs, products, machines, termLines }: ReturnType<FactLog["pack"]>): void {
    unpackFacts(facts, (record) => this.#keep(record));
    for (const sign of unpackSigns(signs)) this.#signs.signs.push(sign);
    for (const [source, product] of products) this.products.set(source, product);
    for (const [source, machine] of machines) this.machines.set(source, machine);
    for (const [key, course] of termLines.courses) this.termLines.courses.set(key, course);
    for (const [key, ms] of termLines.silences) this.termLines.silences.set(key, ms);
  }

  #noticeMachine(
    { source, time: { at } }: FactPlace,
    { host, labels }: CandidateLine["line"],
  ): void {
    if (host === undefined || at <= (this.machines.get(source)?.at ?? -Infinity)) return;
    const name = sharedName(machineAmong(labels, host));
    if (name !== undefined) this.machines.set(source, { name, at });
  }

  #noticeSystem(writer: string, system: LogSystem): void {
    // The next line is usually from the same system.
    if (system !== this.likely[0]) this.likely = systemsFrom(system);
    if (system !== this.#writers.get(writer)) this.#writers.set(writer, system);
  }

  /** Stores a fact, and counts its group and its election for `weight`. */
  #keep(record: FactRecord<unknown>): void {
    const { fact, term, group } = record;
    this.facts.push(record);
    if (group !== undefined) this.#groups.add(group);
    if (term === this.#lastElection) return;

    const showsElection =
      fact.type === "role" ? fact.role !== "follower" : fact.type === "follows" && fact.leader;
    if (showsElection) {
      this.#lastElection = term ?? -this.facts.length;
      this.#elections.add(this.#lastElection);
    }
  }

  /**
   * The product that wrote a line, if several products share its source. A line that doesn't show
   * its product is attributed to the one seen last.
   */
  #productOf(source: string, { found, text, line }: CandidateLine): string | undefined {
    if (found?.system.name === "hashicorp/raft") {
      const known: Partial<Repeat> = line.repeat ?? {};
      known.product ??= productIn(text);
      this.#noticeProduct(source, known.product);
    }
    return this.#shared.has(source) ? this.products.get(source) : undefined;
  }

  #noticeProduct(source: string, shown: string): void {
    if (shown === "") return;
    const before = this.products.get(source) ?? shown;
    this.products.set(source, shown);
    if (before === shown || this.#shared.has(source)) return;
    this.#shared.add(source);
    for (const each of [...this.facts, ...this.#signs.signs]) {
      if (each.source === source) each.program ??= before;
    }
  }

  changeTimes(file: string, change: (time: LogTime) => LogTime): void {
    for (const all of [this.facts, this.#signs.signs]) {
      for (const each of all) if (each.file === file) each.time = change(each.time);
    }
  }

  changeHost(file: string, before: string | undefined, host: string): void {
    const old = this.sourceOf(file, before);
    const source = this.sourceOf(file, host);
    for (const all of [this.facts, this.#signs.signs]) {
      for (const each of all) if (each.source === old) Object.assign(each, { source });
    }
  }

  /** The key of a source, which is one host's lines in one file. All its lines share the string. */
  sourceOf(file: string, host = ""): string {
    const last = this.#lastSource;
    if (last.file === file && last.host === host) return last.source;
    const source = sharedName(`${file}\n${host}`);
    this.#lastSource = { file, host, source };
    return source;
  }
}

/**
 * Finds a line's signs. A message that repeats exactly has them cached, along with its facts in the
 * form in which they are stored. `known` is the system of the writer, if any.
 */
function findSigns(
  candidate: CandidateLine,
  facts: readonly OwnedFact[],
  known: LogSystem | undefined,
): LineSigns | undefined {
  const { line } = candidate;
  const { repeat } = line;
  if (repeat?.facts === facts && repeat.writer === known) return repeat.told;

  const told = signsIn(candidate, line, facts, known);
  if (repeat !== undefined) {
    const kept = facts.map(({ fact }) => keptOf(fact));
    Object.assign(repeat, { facts, writer: known, told, kept });
  }

  return told;
}

/** Quotes a crash by the root `cause` in its stack trace, since the fatal line rarely has one. */
function withCause(told: LineSigns | undefined, cause: string | undefined): LineSigns | undefined {
  if (cause === undefined || told === undefined) return told;
  const signs = told.signs.map((sign) =>
    sign.kind === "crash" ? { ...sign, detail: cause } : sign,
  );
  return { ...told, signs, said: `${told.said} … ${cause}` };
}

/** Drops the signs whose peer's name was damaged when the line was cut off. */
function withoutCutPeers(told: LineSigns): LineSigns {
  return { ...told, signs: told.signs.filter(({ peer }) => !CUT_NAME.test(peer ?? "")) };
}

/**
 * The facts that can be trusted in a line that was cut off. A partial member list would pass for
 * the whole list, and a partial address for another member's.
 */
function survivorsOfCut(facts: readonly OwnedFact[]): readonly OwnedFact[] {
  const isCut = (value: unknown): boolean => typeof value === "string" && CUT_NAME.test(value);
  // If a name is damaged, drop all facts: others may be derived from it, such as NATS's peer id.
  const lacksName = facts.some(
    ({ fact, group }) => isCut(group) || Object.values(fact).some(isCut),
  );
  return lacksName ? [] : facts.filter(({ fact }) => fact.type !== "members");
}
