/** Holds the parts of one answer against each other: headline, members, leaders and counts. */
import { withHistory } from "#server/commands/history.ts";
import { EXIT } from "#server/shared/io.ts";
import { type Answer, answerOf } from "#diagnosis/core/answer/index.ts";
import { ANY_NUMBER, pattern, winSource } from "../support/core/wins.ts";
import { type Build, type Files, ask } from "./answers.ts";
import { VOTERS, numbersIn } from "./judge-counts.ts";

/** Each is a sentence on two parts that can't both be true. */
export async function discordsIn(files: Files): Promise<readonly string[]> {
  const answers: Answer[] = [];
  const build: Build = (targets, flags, io) =>
    withHistory(targets, flags, io, {
      refuse: () => EXIT.failed,
      print({ report }) {
        answers.push(answerOf(report));
        return EXIT.done;
      },
    });

  await ask(build, files);
  // Each group has its own leader, voters and elections.
  return answers.filter(({ groups }) => groups === undefined).flatMap(discordsOf);
}

export function discordsOf(answer: Answer): readonly string[] {
  const laws = [ofLeaders, ofVoters, ofElections, ofLoss, ofHandover];
  const found = laws.flatMap((law) => [...law(answer)]);
  return found.map((discord) => `${discord}, under "${answer.status.sentence}"`);
}

const namesOf = (names: readonly string[]): string => [...new Set(names)].toSorted().join(", ");

function* ofLeaders({ status, members, leaders }: Answer): Generator<string> {
  const named = namesOf(status.leaders);
  const rows = members.filter(({ state }) => /^leader\b/.test(state)).map(({ name }) => name);

  // In a split, the table gives each leader's side in place of its role.
  if (status.state !== "split" && namesOf(rows) !== named) {
    yield `the table's leaders are [${namesOf(rows)}]`;
  }

  const ongoing = [...leaders]
    .filter((line) => line.includes("to the end of the logs") && !line.includes("its own one-"))
    .map((line) => line.split(/, term |: /)[0]!);
  const listed = namesOf(ongoing.filter((name) => name !== "nobody"));
  if (listed !== named) yield `the list's last leaders are [${listed}]`;
  if (ongoing.includes("nobody") && status.state !== "no-leader") yield "the list ends with nobody";
  if (new Set(members.map(({ name }) => name)).size < members.length) yield "a name has two rows";
  const unwell = members.find(({ state }) => /^down|^asking for votes|no leader/.test(state));
  if (status.state === "healthy" && unwell) yield `${unwell.name} is "${unwell.state}"`;
}

function* ofVoters({ status, about, members, problems }: Answer): Generator<string> {
  const ongoing = problems.filter(({ until }) => until === undefined);
  const text = [status, ...ongoing].map(({ sentence }) => sentence).join(" ");
  const counts = new Set([...numbersIn(text, VOTERS), ...numbersIn(about, /(\d+) voters?/g)]);
  if (counts.size > 1) yield `there are ${[...counts].join(" and ")} voters`;
  const [voters] = counts;
  if (voters === undefined) return;

  if (voters > members.length) yield `${voters} voters have ${members.length} rows`;
  const certain = members.filter(({ state }) =>
    /^(?:leader|follower|asking)(?!.*may be)/.test(state),
  );
  if (certain.length > voters) yield `${certain.length} rows take part, of ${voters} voters`;
  const [working = 0] = numbersIn(status.sentence, /[Ww]ith (\d+) of \d+ voters/g);
  const possible = members.filter(
    ({ state }) => !/^(?:down|shut down|crashed|learner)/.test(state),
  );
  if (working > possible.length) yield `only ${possible.length} rows can be working voters`;

  for (const { name, files } of members) {
    if (files?.length && status.sentence.includes(`Add the log of ${name}.`)) {
      yield `${name} has a log`;
    }
  }
}

const WON = pattern`^${winSource("(.+)", { term: ANY_NUMBER })}`;
const TRIED = /^(.+) tried to get elected (once|[\d,]+ times)(?:, in terms (\d+) to (\d+))?/;

function* ofElections({ history, leaders }: Answer): Generator<string> {
  const lines = [...leaders].filter((line) => !line.startsWith("nobody: "));
  const [count] = numbersIn(history.summary, /([\d,]+) leaders?/g);
  if (count !== lines.length) yield `"${history.summary}" has ${lines.length} lines`;

  for (const sentence of history.paragraphs.flatMap(({ sentences }) => sentences)) {
    const [, winner, term] = WON.exec(sentence) ?? [];
    const isListed = (line: string): boolean =>
      line.startsWith(`${winner}, term ${term}`) || line.startsWith(`${winner}: `);
    if (winner !== undefined && !lines.some(isListed)) yield `the list lacks "${sentence}"`;
    const [, who, often, lowest, highest] = TRIED.exec(sentence) ?? [];
    if (who === undefined) continue;
    const tries = often === "once" ? 1 : Number(often!.replaceAll(/\D/g, ""));
    const least = Math.max(who.split(/, | and /).length, lowest === highest ? 1 : 2);
    if (tries < least) yield `"${sentence}" counts too few`;
  }
}

/** One loss of the leader has one time. */
function* ofLoss({ status, problems }: Answer): Generator<string> {
  const ongoing = problems.filter(({ until }) => until === undefined);
  const text = [status, ...ongoing].map(({ sentence }) => sentence).join(" ");
  const times = new Set(text.match(/(?<=no leader since (?:[\d-]+ )?)\d\d:\d\d:\d\d/gi));
  if (times.size > 1) yield `there has been no leader since ${[...times].join(" and ")}`;
}

/** If the history ends with one election after a handover, and nobody leads, the status names it. */
function* ofHandover({ status, history }: Answer): Generator<string> {
  const [result = "", reason = ""] = history.paragraphs.at(-1)?.sentences ?? [];
  const isOpen = status.leaders.length === 0 && result.startsWith("No winner was logged");
  if (isOpen && reason.includes("handed the lead") && !/\bhand(?:ed)? /.test(status.sentence)) {
    yield `the status lacks "${reason}"`;
  }
}
