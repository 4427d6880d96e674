/** The laws by which a slide knows neither its future nor another replay's past. */
import { type Law, type Member, type Slide, holds, isCommitted, named } from "./screen.ts";

/** Less than one tick of a ring. Steps that are told in causal order may differ by milliseconds. */
const UNSEEN_SHARE = 0.02;

export const TIME_LAWS: Readonly<Record<string, Law>> = {
  /** A write is lost only once its leader has had it, and no later slide takes that back. */
  *fate(slide, _, earlier) {
    const { members, table, sentence, followed } = slide;
    for (const { value, index, term, happened } of table) {
      if (happened !== "lost" || index === undefined) continue;
      const leader = members.find((each) => each.role === "leader" && each.term === term);
      if (leader && holds(leader, index) === false) yield `x = ${value} is lost before it is made`;
    }

    const lost = [...earlier, slide].flatMap(listLost);
    for (const { index, term } of lost) {
      const holder = members.find((each) => holds(each, index, term));
      if (holder) yield `entry ${index} of term ${term} is lost, but ${holder.name} has it`;
    }

    const isTold = followed && / is lost\b/.test(sentence);
    if (isTold && isCommitted(slide, followed.index, followed.term)) yield "it is committed";
  },

  /** A ring refills only if its member has changed, got a message, or has a leader in reach. */
  *refill(slide, _, earlier) {
    const slides = [...earlier.filter(({ question }) => !question), slide];
    for (const { name, timer } of slide.members) {
      const last = slides.findLastIndex(
        (each) => each !== slide && named(each, name)?.timer !== undefined,
      );
      const was = slides[last] && named(slides[last], name)?.timer;
      if (timer === undefined || was === undefined || timer <= was + UNSEEN_SHARE) continue;

      if (!mayRestart(name, slides.slice(last))) {
        yield `${name}'s timer refills from ${was.toFixed(2)} to ${timer.toFixed(2)}`;
      }
    }
  },

  /** An entry is on its way only to a member to which this slide, or one before, sends a call. */
  *coming(slide, _, earlier) {
    const calls = [...earlier, slide].flatMap(({ arrows }) => arrows).filter(isCall);
    for (const { name, cells } of slide.members) {
      const cell = cells.find(({ state }) => state === "coming");
      if (cell && !calls.some(({ to, isLost }) => to === name && !isLost)) {
        yield `entry ${cell.last} is on its way to ${name}, but has not been sent`;
      }
    }
  },

  /** A disc names only a member that this replay has shown to stand, or to win. */
  *vote(slide, _, earlier) {
    const hasStood = (name: string) => (each: Slide) =>
      named(each, name)?.role === "candidate" ||
      named(each, name)?.ring?.isOfEntry === false ||
      new RegExp(`(^|\\. )${name} (wins|is elected|became leader|leads)`).test(each.sentence);

    for (const { name, votedFor } of slide.members) {
      if (votedFor !== undefined && ![...earlier, slide].some(hasStood(votedFor))) {
        yield `${name} has voted for ${votedFor}, which has not stood`;
      }
    }
  },

  /** What a screen reader is told beside the sentence, the picture shows. */
  *spoken(slide) {
    for (const words of slide.spoken) {
      const [, voters, candidate] = /^(.+) voted for (\S+)\.$/.exec(words) ?? [];
      const shown = slide.members.filter(({ votedFor }) => votedFor && votedFor === candidate);
      const isShown = (voter: string) =>
        /^\d/.test(voter) || shown.some(({ name }) => name === voter);
      if (voters && (shown.length === 0 || !voters.split(/, | and /).every(isShown))) yield words;

      for (const [, name, says = ""] of words.matchAll(CLAIM)) {
        const role = named(slide, name)?.role;
        if (role !== undefined && role !== ROLES[says]) yield words;
      }
    }
  },
};

const ROLES: Readonly<Record<string, string>> = {
  leads: "leader",
  "became leader": "leader",
  "was elected": "leader",
  "went down": "inactive",
};
const CLAIM = new RegExp(`(\\S+) (${Object.keys(ROLES).join("|")})`, "g");

function listLost({ table }: Slide) {
  return table.flatMap(({ index, term, happened }) =>
    happened === "lost" && index !== undefined && term !== undefined ? { index, term } : [],
  );
}

function isCall({ isReply, label }: Slide["arrows"][number]): boolean {
  return !isReply && !/vote|write/i.test(label);
}

/** Whether anything from the first of these slides to the last may restart the member's timer. */
function mayRestart(name: string, slides: readonly Slide[]): boolean {
  const states = slides.map((each) => named(each, name));
  const hasChanged = new Set(states.map((each) => `${each?.role} ${each?.term}`)).size > 1;

  return (
    hasChanged ||
    slides.some((slide) => {
      const own = named(slide, name);
      const isInReach = ({ role, side }: Member) => role === "leader" && side === own?.side;
      const hasVoted = slide.arrows.some(({ from, isReply }) => from === name && isReply);
      return hasVoted || own?.votedFor !== states[0]?.votedFor || slide.members.some(isInReach);
    })
  );
}
