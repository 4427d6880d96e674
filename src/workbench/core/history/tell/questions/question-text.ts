/** Puts a question and its answer into words. */
import { capital, compareNames, inWords, listOf, plural } from "#viewer/core/base/index.ts";
import { type EntryId, letterOf, nameIn } from "../../../stream/replicated-log/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import type { Replay } from "../election-replay/index.ts";
import type { Question } from "./question.ts";

interface QuestionWords {
  readonly asked: string;
  readonly answer: string;
  readonly reason: string;
}

/** More members than this are counted, not named. */
const NAMED = 3;

export function wordQuestion(
  question: Question,
  replay: Replay,
  nameOf: NameOfUuid,
): QuestionWords {
  const step = replay.steps[question.answeredIn];
  const logs = step?.write?.logs;
  const letter = (entry: EntryId) => logs && letterOf(entry, nameIn(logs, entry));

  if (question.kind === "commit") {
    const { entry, copies, leader, isStored } = question;
    const have = `${inWords(copies)} have ${letter(entry) ?? `entry ${entry.index}`}`;
    const isYes = question.answer === "yes";
    return {
      asked: `${isStored ? capital(have) : `Suppose ${have}`}, of term ${entry.term}. Does ${nameOf(leader)} commit it?`,
      answer: isYes ? "Yes." : "No.",
      reason: isYes
        ? "A majority has it, and it is of the leader’s own term."
        : "Copies alone don't commit an entry of an earlier term.",
    };
  }

  if (question.kind === "conflict") {
    const { entry, rival } = question;
    const lost = letter(entry);
    const kept = letter(rival);
    const areWrites = lost !== undefined && kept !== undefined;
    return {
      asked: `Two ${areWrites ? "writes" : "entries"} at index ${entry.index}. Which stays?`,
      answer: `${areWrites ? kept : `That of term ${rival.term}`} stays.`,
      reason: `${areWrites ? lost : "The other"} is overwritten: it was never committed.`,
    };
  }

  if (question.kind === "check" || question.kind === "old term") {
    return {
      asked: `Will ${nameOf(question.member)} accept?`,
      answer: question.answer === "yes" ? "Yes." : "No.",
      reason: step?.explanation || (step?.headline ?? ""),
    };
  }

  if (question.kind === "new vote") {
    const { voters, term } = question;
    const names = listOf(voters.map(nameOf).toSorted(compareNames));
    const who = voters.length > NAMED ? `${capital(inWords(voters.length))} of them` : names;
    return {
      asked: `${who} voted in term ${term}. May ${plural(voters.length, "it", "they")} vote again?`,
      answer: "Yes.",
      reason: "Each term has a new vote.",
    };
  }

  return {
    asked: `May ${nameOf(question.leader)} go on leading?`,
    answer: "No.",
    reason: "A higher term deposes a leader.",
  };
}
