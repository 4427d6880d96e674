/** When an outage begins and ends, if the exporter reports the leader's loss late, or pauses. */
import { describe, expect, it } from "vitest";
import { replaysIn } from "#tests/support/app/exporter-runs.ts";
import { ALL, BUT_ASH, type Habits, calmStream, plainStream } from "#tests/support/plain-stream.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";
import { summaryOf } from "#workbench/core/history/tell/figures/index.ts";

type Script = ReturnType<typeof plainStream>;

const titleOf = (script: Script): string | undefined => script.cards()[0]?.split(":")[0];

describe("an outage begins with the leader's last call", () => {
  it.each<[string, (script: Script) => Script, string]>([
    ["goes down", (script) => script.says(32_000, "ash", "inactive"), "went down"],
    [
      "goes down as the other wins",
      (script) => script.says(34_900, "ash", "inactive"),
      "went down",
    ],
    ["steps down", (script) => script.says(34_893, "ash", "follower"), "fell silent"],
    [
      "is deleted",
      (script) =>
        script.adds(32_000, { type: "nodechange", action: "delete", node: { uuid: "ash" } }),
      "left the cluster",
    ],
  ])("on every surface, if it then %s", (_, lose, cause) => {
    const script = lose(calmStream()).wins(34_900, "birch").leads("birch", 34_902, 40_000, BUT_ASH);
    const { live, cards } = script.page();
    expect(cards.map(({ text }) => text)).toEqual([
      expect.stringMatching(`^No leader for 5.0 s: .*${cause}`),
    ]);

    const figures = summaryOf(sessionHistory(live), live.liveTime());
    expect(figures.incidents.leaderless.total).toBe(5_000);
    expect(figures.ledPart).toBeCloseTo(1 - 5_000 / live.liveTime());
    expect(replaysIn(live)[0]?.replay?.folded[0]?.at).toBe(29_900);

    const { leaders, elections } = script.status().report;
    expect([leaders[0]?.until, elections[0]?.causedAt]).toEqual([29_900, 29_900]);
  });

  it("after a reign that was never reported, once that leader answers the next", () => {
    const script = calmStream()
      .says(30_000, "ash", "follower")
      .leads("cedar", 33_000, 33_100)
      .wins(35_000, "birch")
      .leads("birch", 35_100, 45_000)
      .says(46_000, "birch", "inactive")
      .wins(47_900, "elm");
    expect(script.status().report.elections.at(-1)).toMatchObject({ causedAt: 44_900 });
    expect(script.cards()).toContainEqual(expect.stringMatching(/^No leader for 3\.0 s: birch/));
  });

  it("of any kind", () => {
    const script = calmStream().sends(30_050, "ash", "elm", "install-snapshot");
    expect(titleOf(script.says(32_000, "ash", "inactive").wins(35_050, "birch"))).toBe(
      "No leader for 5.0 s",
    );
  });

  it.each<Habits>([{ current: "birch" }, { current: "cedar" }])("in the view of %j", (habits) => {
    const script = calmStream(habits).says(30_500, "ash", "inactive").wins(34_900, "birch");
    expect(titleOf(script)).toBe("No leader in sight for 5.0 s");
  });
});

describe("an outage begins with the report", () => {
  const ORIGIN = { kind: "mine" };

  it.each<[string, () => Script]>([
    ["the heartbeats were on time", () => calmStream().leads("ash", 30_100, 33_000)],
    [
      "the leader was heard afterwards",
      () => calmStream().sends(32_000, "ash", "elm", "vote-reply"),
    ],
    ["others still heard it", () => calmStream().sends(32_000, "elm", "ash", "heartbeat-reply")],
    [
      "a relay has skipped events",
      () => calmStream().lists(32_000, ["ash"], ALL, { afterGap: true }),
    ],
    ["the connection was lost", () => calmStream().isAway(30_000, 31_000).lists(31_001, ["ash"])],
    [
      "its calls were a burst of writes",
      () =>
        plainStream({ call: "append-entries" })
          .sends(9_000, "elm", "ash", "write-request")
          .leads("ash", 27_000, 30_000),
    ],
    [
      "the past is abridged",
      () =>
        calmStream().adds(30_000, {
          type: "state",
          nodes: [],
          origin: { ...ORIGIN, abridged: true },
        }),
    ],
  ])("if %s", (_, before) => {
    const script = before().says(33_000, "ash", "inactive").wins(35_000, "birch");
    expect(script.status().report.elections[0]?.causedAt).toBe(33_000);
  });

  it("if the leader steps down just after a late heartbeat", () => {
    const script = calmStream().says(30_300, "ash", "follower").wins(30_400, "birch");
    expect(script.status().report.leaders[0]?.until).toBe(30_300);
  });

  it.each(["inactive", "follower|isolated"])("of a cut, if the leader is later %s", (state) => {
    const script = calmStream({ hasTerms: true })
      .says(30_000, "ash", "leader|isolated", 1)
      .leads("ash", 30_100, 33_000, [])
      .wins(35_000, "birch")
      .says(35_200, "ash", state, 1);
    expect(script.status().report.elections[0]?.causedAt).toBe(30_000);
  });

  it("if it came after a gap", () => {
    const script = calmStream().says(45_000, "ash", "inactive").wins(47_000, "birch");
    expect(titleOf(script)).toBe("No leader for 2.0 s or longer");
  });

  it("if the exporter was frozen with its leader, while others may have led", () => {
    const script = calmStream({ current: "ash" })
      .says(36_000, "ash", "follower")
      .wins(36_010, "birch");
    expect(script.status().report.leaders[0]?.until).toBe(36_000);
  });
});

describe("a leader that is reported as down only with the next win", () => {
  function lostAfter(heartbeats: number, silenceMs = 9_000): Script {
    const lastAt = heartbeats * 1_000 - 600;
    return plainStream()
      .leads("ash", 400, lastAt + 1, ALL, [1_000])
      .says(lastAt + silenceMs, "ash", "inactive")
      .wins(lastAt + silenceMs + 40, "birch");
  }

  it.each([1, 2, 3])("gets a bound, if its %i heartbeats are too few for a date", (heartbeats) => {
    expect(titleOf(lostAfter(heartbeats))).toBe("No leader for 40 ms or longer");
  });

  it.each([
    [3, 9_000, " after ash went down"],
    [8, 9_000, " after ash went down"],
    [8, 500, ", 40 ms after ash went down"],
  ])("after %i heartbeats and %i ms of silence, is followed%s", (heartbeats, silenceMs, cause) => {
    const { eventLog } = lostAfter(heartbeats, silenceMs).page();
    expect(eventLog.noteAt(eventLog.next - 1)).toMatchObject({
      sentence: toldWin("birch", { shownBy: "change" }) + cause,
    });
  });
});

describe("an outage goes on through a pause", () => {
  const lost = (habits?: Habits) => calmStream(habits).says(30_000, "ash", "inactive", 1);

  it.each<Habits>([{}, { hasTerms: true }])(
    "with its length, if the election is seen: %j",
    (habits) => {
      const script = lost(habits).wins(50_000, "birch").leads("birch", 50_002, 55_000, BUT_ASH);
      expect(script.cards()).toEqual([
        `No leader for 20.0 s: ash went down while it was leader. ${toldWin("birch", { hasAsked: true })}.`,
      ]);

      const { live } = script.page();
      expect(sessionHistory(live).silences.gaps).toEqual([]);
      expect(replaysIn(live)[0]?.replay?.steps.map(({ kind }) => kind)).not.toContain("gap");
      expect(script.status().report.leaders[1]).toMatchObject({
        from: 50_000,
        beganUnseen: undefined,
      });
    },
  );

  it.each<[string, () => Script]>([
    ["only the winner is reported", () => lost().says(50_000, "birch", "leader")],
    [
      "it stood before the pause",
      () => lost().says(32_000, "birch", "candidate").says(50_000, "birch", "leader"),
    ],
    ["a term was skipped", () => lost({ hasTerms: true }).wins(50_000, "birch", 3)],
    [
      "its keep-alives had stopped",
      () =>
        lost()
          .adds(100, { type: "nodechange", action: "update", node: { uuid: "ash" } })
          .wins(50_000, "birch"),
    ],
  ])("with a bound, if %s", (_, elect) => {
    expect(elect().cards()).toEqual([
      expect.stringMatching(/^No leader for 20\.0 s or less: ash went down while it was leader\./),
    ]);

    const { live } = elect().page();
    expect(
      summaryOf(sessionHistory(live), live.liveTime()).incidents.leaderless.total,
    ).toBeLessThan(2_100);
  });

  it("dates no win that it may have hidden", () => {
    const script = lost().says(50_000, "birch", "leader");
    expect(script.status().report.leaders[1]?.beganUnseen).toBe(true);
  });

  it("keeps the card of a lost majority", () => {
    const script = lost().says(30_000, "douglas", "inactive").says(30_000, "elm", "inactive");
    script.says(56_000, "elm", "follower");
    expect(script.wins(56_500, "birch").cards()).toEqual([
      expect.stringMatching(/^No majority for 26\.0 s or longer: /),
    ]);
  });

  it("but not through a lost connection", () => {
    const script = lost().isAway(50_000, 51_000).lists(51_001, ["birch"], ALL);
    expect(script.cards()[0]).toContain("How it ended was not seen.");
  });
});
