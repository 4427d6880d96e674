/** Reads whom the cards and the sentence name, and for what. n0 is the old leader, and n1 the new. */
import { hasElection } from "./habits.ts";
import type { Scene } from "./scene.ts";
import type { Told } from "./watch.ts";

const NAME = String.raw`(n\d+)`;

const AS_NEW_LEADER = wordsFor(
  `${NAME} (?:became leader|becomes leader|won|took over|replaced|elected|is the newer)`,
  `${NAME} (?:asked for votes and )?was elected`,
  `(?:others elected|the lead to) ${NAME}`,
  `Then ${NAME} led`,
  `though ${NAME} (?:leads|led) by then`,
);

const AS_OLD_LEADER = wordsFor(
  `${NAME} (?:came back and )?still claim`,
  `${NAME} (?:is back, and claims|no longer (?:leads|claims)|handed the lead)`,
  `${NAME} [a-z ]+ while it was leader`,
  `${NAME}, the (?:old )?leader,`,
  `(?:took over from|replaced) ${NAME}`,
);

const AS_DOWN = wordsFor(`${NAME}(?:, the leader,)? (?:went|goes) down`);
const AS_NOT_ANSWERING = wordsFor(
  `${NAME}(?:, the leader,)? (?:stopped answering|does not answer)`,
);

/** Returns each false claim, as its kind and its text. */
export function findFalseWords(scene: Scene, told: Told): readonly (readonly [string, string])[] {
  const { habits, sent } = scene;
  const winner = hasElection(habits) ? "n1" : undefined;
  const reportedAt = (member: string): number =>
    sent.find(({ listed }) => listed[member] === "inactive")?.at ?? Infinity;

  const laws: readonly (readonly [string, RegExp, (member: string, at: number) => boolean])[] = [
    ["the old leader is taken for the new one", AS_NEW_LEADER, (member) => member === winner],
    ["the new leader is taken for the old one", AS_OLD_LEADER, (member) => member === "n0"],
    ["a member went down without a report", AS_DOWN, (member, at) => reportedAt(member) <= at],
    [
      "a member stops answering after it was reported down",
      AS_NOT_ANSWERING,
      (member, at) => at < reportedAt(member),
    ],
  ];

  const broken = laws.flatMap(([what, words, holds]) =>
    [...told.said]
      .filter(([text, at]) => namesIn(text, words).some((member) => !holds(member, at)))
      .map(([text]) => [what, text] as const),
  );
  return [...broken, ...findFalseOfUnknownState(scene, told)];
}

/** The word `down` is not the specification's, so it shows neither a death nor that there is none. */
function findFalseOfUnknownState(
  { sent }: Scene,
  { withUnknownState: text }: Told,
): readonly (readonly [string, string])[] {
  const { listed } = sent.at(-1)!;
  const isDenied = text.includes("no member as down") && Object.values(listed).includes("inactive");
  const named = namesIn(text, wordsFor(`${NAME} in the unknown state`));
  const isInvented = named.some((member) => listed[member] !== "inactive");
  return isDenied || isInvented ? [["an unknown state is misread", text]] : [];
}

function wordsFor(...wordings: readonly string[]): RegExp {
  return new RegExp(wordings.join("|"), "g");
}

function namesIn(text: string, words: RegExp): readonly string[] {
  return [...text.matchAll(words)].flatMap(([, ...names]) => names.filter(Boolean));
}
