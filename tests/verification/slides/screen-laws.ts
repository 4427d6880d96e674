/** The laws that a slide must keep, and that need nothing but the screen and the slide before. */
import { BALLOT_LAWS, findGivenAway } from "./ballot-laws.ts";
import {
  type Cell,
  type Law,
  type Row,
  cellAt,
  holds,
  isCommitted,
  isEntry,
  isMajority,
  markOf,
  named,
} from "./screen.ts";
import { TIME_LAWS } from "./time-laws.ts";

export const SCREEN_LAWS: Readonly<Record<string, Law>> = {
  ...BALLOT_LAWS,
  ...TIME_LAWS,

  /** An entry that is drawn as committed is drawn on a majority, counting the unknown logs. */
  *majority(slide) {
    for (const { last, state, origin } of slide.members.flatMap(({ cells }) => cells)) {
      const copies = slide.members.filter((each) => holds(each, last, origin) !== false).length;
      if (state === "committed" && !isMajority(copies, slide)) {
        yield `entry ${last} is committed, and on ${copies}`;
      }
    }
  },

  /** In one log, all that comes before a committed entry is committed. */
  *prefix({ members }) {
    for (const { name, cells } of members) {
      const open = cells.find(({ state }) => state === "open")?.last ?? Infinity;
      const after = cells.find(({ state, last }) => state === "committed" && last > open);
      if (after) yield `${name}'s entry ${after.last} is committed, but not entry ${open}`;
    }
  },

  /** A message that is drawn as lost has no answer. */
  *lost({ arrows }) {
    for (const { from, to, isReply } of arrows) {
      const call = arrows.find((each) => each.from === to && each.to === from && !each.isReply);
      if (isReply && call?.isLost) yield `${from} answers a call that is drawn as lost`;
    }
  },

  /** A member sends only entries that it has, and answers "stored" only if it has them. */
  *arrow(slide) {
    for (const { from, to, label } of slide.arrows) {
      const sender = named(slide, from);
      const lacked = rangeIn(label).find((index) => holds(sender, index) === false);
      if (lacked !== undefined) yield `${from} sends entry ${lacked}, which it lacks`;
      const { index, term } = slide.followed ?? {};
      if (label === "stored" && index !== undefined && holds(sender, index, term) === false) {
        yield `${from} answers "stored" without the entry`;
      }

      const terms = [sender?.term ?? Infinity, named(slide, to)?.term ?? 0] as const;
      if (label === "stored" && named(slide, to)?.role === "leader" && terms[0] < terms[1]) {
        yield `${from} answers "stored" in term ${terms[0]} to the leader of term ${terms[1]}`;
      }
    }
  },

  /** A disc's value is that of a write in the member's own log, at or before its commit mark. */
  *disc({ members, table }) {
    const all = members.flatMap(({ cells }) => cells);
    for (const member of members) {
      const { name, value } = member;
      // A retry writes a value a second time, and the first may be out of view.
      const writes = all.filter((cell) => value !== undefined && cell.name === value);
      if (writes.length === 0 || isRetried(value, table)) continue;

      const own = writes.filter(({ last, origin }) => holds(member, last, origin) !== false);
      const isApplied = ({ last }: Cell): boolean =>
        cellAt(member, last)?.state !== "open" && last <= (markOf(member) ?? Infinity);
      if (own.length === 0) {
        yield `${name} shows ${value}, which its log lacks`;
      } else if (!own.some(isApplied)) {
        yield `${name} shows ${value}, beyond its commit mark`;
      }
    }
  },

  /** The clients' table and the logs agree on what is committed, and on what is lost. */
  *table(slide) {
    const all = slide.members.flatMap(({ cells }) => cells);
    for (const { value, index, term, told, happened } of slide.table) {
      if (index === undefined || term === undefined) continue;
      const drawn = isCommitted(slide, index, term);
      if ((told === "ok" || happened === "committed") && drawn === false) {
        yield `x = ${value} is committed in the table, but not in the logs`;
      }
      if ((happened === "uncommitted" || happened === "lost") && drawn === true) {
        yield `x = ${value} is ${happened} in the table, but committed in the logs`;
      }

      const hasRival = all.some(
        ({ state, last, origin = Infinity }) =>
          state === "committed" && (origin > term || (origin < term && last >= index)),
      );
      if (happened === "lost" && drawn === false && !hasRival) {
        yield `x = ${value} is lost in the table, but nothing has taken its place`;
      }
    }

    // The demo writes 1, 2, 3 and so on, and the table keeps the newest.
    const writes = slide.table.filter(({ kind }) => kind === "write");
    const newest = Math.max(...writes.map(({ value }) => Number(value)));
    for (const { name = "" } of writes.length > 0 ? all : []) {
      if (Number(/^x = (\d+)$/.exec(name)?.[1]) > newest) {
        yield `${name} is in a log, but nobody asked`;
      }
    }
  },

  /** A read returns only what the logs show to be committed. */
  *read({ table, members }) {
    for (const { kind, told, value } of table) {
      const cells = members
        .flatMap((each) => each.cells)
        .filter(({ name }) => name === `x = ${value}`);
      const isOpen = cells.length > 0 && cells.every(({ state }) => state === "open");
      if (kind !== "write" && told === "ok" && isOpen) yield `a read returns the open x = ${value}`;
    }
  },

  /** No log is ahead of its member's term, a term has one leader, and a majority has reached it. */
  *terms(slide) {
    for (const { name, role, term, cells } of slide.members) {
      if (term === undefined) continue;
      const newer = cells.find((cell) => isEntry(cell) && (cell.term ?? 0) > term);
      if (newer) yield `${name} is in term ${term}, with an entry of term ${newer.term}`;
      if (role !== "leader") continue;

      const joined = slide.members.filter((each) => (each.term ?? term) >= term);
      if (!isMajority(joined.length, slide)) yield `${name} leads term ${term} without voters`;
      if (joined.some((each) => each.name < name && each.role === role && each.term === term)) {
        yield `term ${term} has two leaders`;
      }
    }
  },

  /** A leader's ring of votes has a majority. A ring of copies counts the cells. */
  *ring(slide) {
    for (const { name, role, ring } of slide.members) {
      if (ring?.voters === undefined) continue;
      if (!ring.isOfEntry && role === "leader" && 2 * ring.granted <= ring.voters) {
        yield `${name} leads with ${ring.granted} of ${ring.voters} votes`;
      }
      if (!ring.isOfEntry || slide.followed === undefined) continue;

      const { index, term } = slide.followed;
      const copies = slide.members.map((each) => holds(each, index, term));
      const least = copies.filter(Boolean).length;
      const most = copies.filter((each) => each !== false).length;
      if (ring.granted < least || ring.granted > most) {
        yield `the ring counts ${ring.granted} copies, the logs show ${least}`;
      }
    }
  },

  /** What the sentence says of entries and winners is in the picture. */
  *sentence(slide) {
    const { sentence, question } = slide;
    if (question) return;
    const [, index] = /^Entry (\d+) is (?:already )?committed/.exec(sentence) ?? [];
    if (index && isCommitted(slide, Number(index)) === false) yield "it is not drawn as committed";

    const says = /(\S+?),? (?:is back, and |cut off, )?(lacks|stores|appends) ([^.]*)/.exec(
      sentence,
    );
    const [, who, verb, what = ""] = says ?? [];
    const wrong = rangeIn(what).find(
      (each) => holds(named(slide, who), each) === (verb === "lacks"),
    );
    if (wrong !== undefined) yield `${who}'s cell ${wrong} says otherwise`;

    const winner = named(slide, /^(\S+) wins/.exec(sentence)?.[1]);
    if (winner && winner.role !== "leader") yield `${winner.name} is drawn as ${winner.role}`;
    if (/is not committed yet/.test(sentence) && slide.followed) {
      const { index: followed, term } = slide.followed;
      if (isCommitted(slide, followed, term)) yield "it is drawn as committed";
    }
  },

  /** From slide to slide no term falls, no commit is undone, and the table forgets nothing. */
  *forwards(slide, before) {
    for (const was of before?.members ?? []) {
      const now = named(slide, was.name);
      if (now === undefined) continue;
      if ((now.term ?? Infinity) < (was.term ?? 0)) yield `${now.name}'s term falls`;

      for (const { last, state, origin } of was.cells) {
        const isUndone = holds(now, last, origin) === false || cellAt(now, last)?.state === "open";
        if (state === "committed" && isUndone) yield `${now.name}'s entry ${last} is uncommitted`;
      }

      const numbers = [was, now].map(({ value }) => Number(value?.slice(4)));
      if (numbers[1]! < numbers[0]! && !isRetried(now.value, slide.table)) {
        yield `${now.name}'s value goes back`;
      }
    }

    for (const was of before?.table ?? []) {
      const now = slide.table.find(({ id }) => id === was.id);
      const isFinal = fateOf(was) === "committed" || was.happened === "lost";
      const isTakenBack = now
        ? (was.told && !now.told) || (isFinal && fateOf(now) !== fateOf(was))
        : slide.table.every(({ id }) => id < was.id);
      if (isTakenBack) {
        yield `the table takes back what it said of x = ${was.value}`;
      }
    }
  },

  /** During a question, nothing shows its answer. */
  *question(slide) {
    const { question, table, arrows } = slide;
    if (question === undefined) return;
    yield* findGivenAway(slide);

    const { index = 0, term = 0 } = "entry" in question ? question.entry : {};
    const row = table.find((each) => each.index === index && each.term === term);

    if (question.kind === "conflict" && row?.happened === "lost") yield 'the table says "lost"';
    if (question.kind === "commit" && question.answer === "yes") {
      if (isCommitted(slide, index, term)) yield "the entry is drawn as committed";
      if (row?.told === "ok" || row?.happened === "committed") yield 'the table says "committed"';
    }
    if (question.kind === "check" && question.answer === "yes") {
      const last = rangeIn(arrows[0]?.label ?? "").at(-1) ?? index + 1;
      if (holds(named(slide, question.who), last)) yield "the member has already stored it";
    }
    if (question.kind === "check" || question.kind === "old term") {
      const isAnswered = arrows.some(({ from, isReply }) => isReply && from === question.who);
      if (isAnswered) yield "the reply is drawn";
    }
  },
};

function isRetried(value: string | undefined, table: readonly Row[]): boolean {
  return table.some((row) => row.isRetry && `x = ${row.value}` === value);
}

/** A retry that the members skip or repeat is committed, too. */
function fateOf({ happened }: Row): string | undefined {
  return happened === "skipped" || happened === "repeated" ? "committed" : happened;
}

function rangeIn(text: string): readonly number[] {
  const [, first, last = first] = /entr(?:y|ies) (\d+)(?:–(\d+))?/i.exec(text) ?? [];
  if (first === undefined) return [];
  return Array.from({ length: Number(last) - Number(first) + 1 }, (_, n) => Number(first) + n);
}
