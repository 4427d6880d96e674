/** After a stall, a busy page reads what has waited frame by frame, and its timers queue behind. */
import { describe, expect, it } from "vitest";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { instant } from "#viewer/core/base/index.ts";
import { replayOf, sessionElections } from "#workbench/app/slow-motion/slow-motion.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";

const MEMBERS = ["id-a", "id-b", "id-c"];
const FRAME_MS = 600;

/** The page has kept up for 20 s. Merged views have `ts`, but go by arrival too. */
function watch(isMerged = false) {
  const page = watchExporter({ hasTimestamps: isMerged });
  const { environment, send, session } = page;
  const roles = ["leader", "follower", "follower"];
  const nodes = MEMBERS.map((uuid, n) => ({ uuid, commonName: uuid.at(-1), state: roles[n] }));
  if (isMerged) send("state", { nodes, origin: { witnesses: { own: MEMBERS, heard: MEMBERS } } });
  page.beat(20);

  const change = (name: string, state: string): void =>
    send("nodechange", { action: "update", node: { uuid: `id-${name}`, state } });
  const write = (): void =>
    send("event", { source: "id-c", target: "id-b", details: "write-request" });

  const keepUp = (ms: number): void => {
    for (let gone = 0; gone < ms; gone += 100) {
      environment.pass(100);
      write();
    }
  };

  /** Reads frames while no timer fires. Returns the header at each paint between them. */
  const readSlowly = (count: number): readonly string[] =>
    Array.from({ length: count }, () => {
      write();
      environment.time += FRAME_MS;
      session().showLive();
      const { pill, headline } = page.seen();
      return `${pill}: ${headline}`;
    });

  /** The timers fire once, when the page wakes. */
  const stall = (ms: number): void => {
    environment.time += ms;
    environment.pass(0);
  };

  const elect = (): void => {
    change("b", "candidate");
    environment.pass(20);
    change("b", "leader");
    keepUp(3_000);
  };

  const titles = () => page.cards().map(({ title }) => title);
  const replay = () => replayOf(session(), sessionElections(session()).at(-1)!)!;
  const offsets = () => replay().folded.map((step) => slowMotionText.time(step));
  return { ...page, change, write, keepUp, readSlowly, stall, elect, titles, replay, offsets };
}

describe.each([
  ["an exporter without ts", false],
  ["merged views", true],
])("a page that catches up slowly with %s", (_, isMerged) => {
  it("counts no outage, and is behind until it has read what waited in a long stall", () => {
    const { change, keepUp, stall, readSlowly, elect, seen, titles } = watch(isMerged);
    change("a", "inactive");
    keepUp(1_000);
    stall(7_000);

    expect(new Set(readSlowly(15))).toEqual(new Set(["Behind: Last known: no leader"]));
    elect();
    keepUp(2_000);
    expect(seen()).toMatchObject({ pill: "Live", headline: "b leads" });
    expect(titles().join()).not.toMatch(/for [\d.]+\sm?s(?! or)/);
  });

  it("counts no outage after a short stall either, and stays live", () => {
    const { change, keepUp, stall, readSlowly, elect, titles } = watch(isMerged);
    change("a", "inactive");
    keepUp(1_000);
    stall(2_000);

    expect(new Set(readSlowly(6))).toEqual(new Set(["Live: No leader"]));
    elect();
    expect(titles()).toEqual(["No leader for 6.6 s or less"]);
  });
});

it("does not date a stall from an earlier one, after which the source was quiet", () => {
  const { environment, session, stall, readSlowly } = watch();
  stall(7_000);
  readSlowly(4);
  expect(session().behindSince?.()).toBe(20_050);

  environment.pass(60_000);
  stall(7_000);
  expect(session().behindSince?.()).toBeUndefined();
});

it("does not take its stall for a time without change", () => {
  const { environment, change, seen } = watchExporter();
  change("c", "inactive");
  environment.pass(2_000);
  environment.time += 3_000;
  environment.pass(0);
  expect(seen().sentence).not.toContain("No change");

  environment.pass(2_000);
  expect(seen().sentence).toContain("No change for 7 s");
});

describe("a frame that is read seconds after a stall", () => {
  const earliestOf = ({ session }: ReturnType<typeof watch>) =>
    session().busyTimes!.earliest(session().liveTime());

  it("came since the stall began, until a tick has followed it", () => {
    const page = watch();
    page.stall(2_000);
    page.readSlowly(5);
    page.write();
    expect(earliestOf(page)).toBe(20_050);

    page.keepUp(2_000);
    expect(earliestOf(page)).toBe(page.session().liveTime());
  });

  it("also did so while the socket brings all that the page can read", () => {
    const page = watch();
    page.stall(2_000);
    page.environment.overloadedSince = page.environment.time;
    page.keepUp(3_000);
    expect(earliestOf(page)).toBe(20_050);

    page.environment.overloadedSince = undefined;
    page.keepUp(1_000);
    expect(earliestOf(page)).toBe(page.session().liveTime());
  });
});

describe("slow motion", () => {
  /** The leader is lost 1 s before b stands. The page stalls for 2 s before one of the steps. */
  function replayWithStall(before?: "loss" | "candidacy" | "win") {
    const page = watch();
    const { environment, send, stall, keepUp } = page;
    const change = (name: string, state: string, term: number): void =>
      send("nodechange", { action: "update", node: { uuid: `id-${name}`, state, raft: { term } } });

    if (before === "loss") stall(2_000);
    page.callFollowers("a", "heartbeat");
    change("a", "inactive", 1);
    keepUp(1_500);
    if (before === "candidacy") stall(2_000);
    change("b", "candidate", 2);
    environment.pass(20);
    if (before === "win") stall(2_000);
    change("b", "leader", 2);
    keepUp(3_000);

    return { offsets: page.offsets(), won: page.replay().sections.at(-1)?.outcome };
  }

  it.each([
    [undefined, ["+0 ms", "+1.5 s", "+1.5 s"], "won in 20 ms"],
    ["win", ["+0 ms", "+1.5 s", "by +3.5 s"], "won in 2.0 s or less"],
    ["candidacy", ["+0 ms", "by +3.5 s", "by +3.5 s"], "won"],
    ["loss", ["?", "?", "?"], "won in 20 ms"],
  ] as const)("gives only the times that hold after a stall before: %s", (before, offsets, won) => {
    expect(replayWithStall(before)).toEqual({ offsets, won });
  });

  it("knows that a long stall's frames waited, and that punctual ones did not", () => {
    const { session, stall, write, keepUp } = watch();
    stall(7_000);
    write();
    keepUp(3_000);

    const { wasReadLate } = sessionHistory(session()).silences;
    expect([19_000, 27_000, 29_000].map((at) => wasReadLate(instant(at)))).toEqual([
      false,
      true,
      false,
    ]);
  });
});
