/** An outage has one beginning on every surface, and is counted with the voters and terms of its time. */
import { expect, it } from "vitest";
import { incidentCards } from "#workbench/app/incidents/cards/incident-cards.ts";
import { answerHistoryIn } from "#diagnosis/core/answer/parts/paragraphs.ts";
import { replaysIn, shownIn, watchRun } from "../support/app/exporter-runs.ts";
import { readRun } from "../support/server/exporter-runs.ts";
import { verdictAt } from "../support/verdicts.ts";
import { ViewedPage } from "../verification/faults/lectures/surfaces.ts";
import { runsIn } from "../verification/laws/runs.ts";
import { ANY_NUMBER, pattern, toldWin, winSource } from "../support/core/wins.ts";

function page(name: string, until?: string) {
  const { header, cards } = watchRun(`../lectures/${name}`, until);
  return { header, card: cards.at(-1)?.text };
}

function command(name: string, until?: string) {
  const { sentence, answer } = verdictAt(readRun(`../lectures/${name}`, until).text)!;
  return { sentence, problems: answer.problems.map((each) => each.sentence).join("\n") };
}

it("counts on when a restarted member is unreachable for a moment", () => {
  const { header, card } = page("pfsd-restart-in-outage", "16:14:16");
  expect(header).toContain("No leader for 23 s");
  expect(card).toMatch(/^No leader for 23 s: host-5 went down/);
  const { sentence, problems } = command("pfsd-restart-in-outage", "16:14:16");
  expect(sentence).toMatch(/^No leader since 16:13:52\./);
  expect(problems).not.toContain("unreachable");
  expect(page("pfsd-restart-in-outage").card).toContain(toldWin("host-2", { rounds: 9 }));
});

it("tells one election when the crashed leader is restarted during it", () => {
  expect(page("etcd-restart-in-outage", "16:10:42").card).toMatch(
    pattern`etcd-3 went down while it was leader\. ${winSource("etcd-2", { rounds: ANY_NUMBER })}`,
  );
});

it("counts from the loss of the majority, also while a restarted member has no role", () => {
  const { header, card } = page("etcd-majority-lost", "22:16:00");
  expect(header).toContain("No working leader for 20 s");
  expect(card).toMatch(/^No working leader for 20 s: .* lost contact with the majority/);
  expect(command("etcd-majority-lost", "22:16:00").sentence).toMatch(/^No leader since 22:15:39\./);
});

it("gives the lead not back to a cut-off leader whose successor dies", () => {
  const run = "pfsd-successor-dies";
  expect(page(run, "16:18:20").header).toContain("host-2 was the newer leader, but went down");
  expect(command(run).problems.match(/lacked a majority from .{19}/g)).toEqual([
    expect.stringMatching(/16:17:52 to 16:18:[23]/),
  ]);
  expect(page(run).card).toMatch(
    pattern`^No working leader for 35\.\d s: host-2 went down while it was leader\. ${winSource("host-4", { rounds: ANY_NUMBER })}`,
  );
});

it("counts an old majority without a voter that was added later", () => {
  expect(command("pfsd-sixth-voter").problems).toContain("needs 3 of the 5 voters");
});

it("counts the terms of a candidate that nobody answers", () => {
  expect(command("etcd-lone-candidate").problems).toContain("At least 7 elections failed");
});

it("stamps a card with the outage in its title, and not with the cut that led to it", () => {
  const [card] = incidentCards(watchRun("../lectures/pfsd-deposed-after-cut").live, String);
  expect((card!.end! - card!.titleAt) / 1_000).toBeCloseTo(10.5, 0);
});

it("keeps one clock and one card for a member of a minority that takes turns as candidate", () => {
  const viewed = new ViewedPage(
    runsIn("tests/fixtures/own-views/three-killed").at(-1)!.streams[3]!,
  );
  viewed.show(60_000);
  const { header, cards } = shownIn(viewed.page);
  expect(header).toContain("No leader for 38 s");
  expect(cards.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^No leader in sight for 38 s/),
  ]);
});

it("counts from the leader's death while two frozen voters are too few to elect another", () => {
  const { header, card } = page("pfsd-two-frozen", "11:21:09");
  expect(header).toContain("No leader for 20 s");
  expect(card).toMatch(/^No leader for 20 s.*host-4 went down/);
  expect(command("pfsd-two-frozen", "11:21:09").sentence).toMatch(
    /^No leader since 11:20:48\. .*Only 2 of 5 voters can be reached/,
  );
  const { cards, live } = watchRun("../lectures/pfsd-two-frozen");
  const steps = replaysIn(live).at(-1)?.replay?.folded ?? [];
  expect(steps.map(({ headline }) => headline)).toContain("host-1 is back.");
  expect(cards.map(({ text }) => text).join("\n")).toMatch(/for 43\.0 s.*at least 16 rounds/);
});

it("lists a reign once, though its leader was out of sight after a cut", () => {
  const { report } = verdictAt(readRun("../lectures/pfsd-leader-out-of-sight").text)!;
  expect(report.leaders.map(({ name, term }) => `${term}:${name}`)).toEqual([
    "91:host-3",
    "93:host-2",
  ]);
});

it("names the member whose short log spoiled a long election", () => {
  // host-1 asks with 54 entries in the terms 16 to 20 and 22, and the others have 59. They
  // compare logs only in the terms 20 and 22: before, they have not timed out themselves.
  const steps = replaysIn(watchRun("pfsd-deposed").live).flatMap(
    ({ replay }) => replay?.folded ?? [],
  );
  expect(steps.find(({ spoiler }) => spoiler)?.explanation).toContain(
    "host-1’s log was behind at least 2 times.",
  );
});

it.each([
  ["pfsd-late-to-a-cut", true],
  ["pfsd-deposed", false],
])("says in the history of %s whether the leader may have been lost earlier", (name, isBound) => {
  const { paragraphs } = answerHistoryIn(verdictAt(readRun(name).text)!.report);
  const sentences = paragraphs.flatMap((paragraph) => paragraph.sentences);
  expect(sentences.includes("The leader may have been lost before this time.")).toBe(isBound);
});
