/** Gives the recorded lecture click by click, and holds it against the daemons' own state. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { slidesOf } from "#tests/verification/slides/read-screen.ts";
import { instant } from "#viewer/core/base/index.ts";
import { statusOf } from "#viewer/core/cluster/index.ts";
import { createLayout } from "#viewer/core/picture/layout/index.ts";
import { layOut } from "#viewer/core/picture/scene/index.ts";
import {
  type ReplayStep,
  timersOfStep,
} from "#workbench/core/history/tell/election-replay/index.ts";
import { findQuestions } from "#workbench/core/history/tell/questions/index.ts";
import { readAddress, readNote } from "../browser/index.ts";
import { momentOf } from "../graph/moment.ts";
import { SessionPicture } from "../graph/session-picture.ts";
import { singlesOf, unfoldedStepIndex } from "../slow-motion/folding.ts";
import {
  followReplayLinks,
  sessionElections,
  watchElection,
  watchReturn,
  watchWrite,
} from "../slow-motion/index.ts";
import { findLinkedReturn } from "../slow-motion/returns.ts";
import { slowMotionText } from "../slow-motion/slow-motion.text.ts";
import { linkClock, nameSteps } from "../slow-motion/step-links.ts";
import { type Actions, isAsking, wordedReplay } from "../store/index.ts";
import { RuleWatch } from "../store/rule-watch.ts";
import { findLinkedChapter, findReplay } from "./chapter-replay.ts";
import { CHAPTERS } from "./chapters.ts";
import { LectureClicker } from "./lecture-clicker.ts";

const TRUTH = new URL(
  "../../../../tests/fixtures/lectures/pfsd-lecture-truth.txt.gz",
  import.meta.url,
);
const truth = gunzipSync(readFileSync(TRUTH)).toString().split("\n");
/** When the first line after `since` has these words. */
const timeOf = (words: RegExp, since = "18:07") =>
  truth.find((line) => line > since && words.test(line))?.slice(0, 12) ?? "never";

const newPage = () => fakePage({ type: "recording", title: slowMotionText.lecture.source }, 65_536);
const whole = newPage();
const clicker = new LectureClicker(whole.store);
const screens: ReturnType<typeof look>[] = [];
const slideNames: (string | undefined)[] = [];
const { entries, start, end } = readRun(
  new URL("../slow-motion/pfsd-lecture.ndjson.gz", import.meta.url),
);
let stop: () => void;

function look({ store } = whole) {
  const slowMotion = store.getState().slowMotion!;
  const worded = wordedReplay(slowMotion);
  const { headline, explanation } = worded.steps[slowMotion.step]!;
  const said = `${headline} ${explanation}`.trim();
  return { ...slowMotion, worded, said, isQuestion: isAsking(store.getState()) };
}

const nameOf = (uuid: string) => whole.live.journal.streamState.cluster.nodes.get(uuid)?.commonName;

/** What a step's picture has, whatever its words are. */
function factsOf({ at, cluster, messages, write }: ReplayStep) {
  const leaders = [...cluster.nodes.values()]
    .filter(({ role, isInactive }) => role === "leader" && !isInactive)
    .map(({ commonName, raft }) => `${commonName} in ${raft?.term}`);
  return { at, leaders: leaders.toSorted().join(", "), messages, phase: write?.phase };
}

/** Reads the recording on, up to `until` ms. */
function read({ store, live, inbox, advance }: ReturnType<typeof fakePage>, until = Infinity) {
  const from = live.journal.streamState.cluster.isDescribed ? live.liveTime() : -Infinity;
  Object.assign(live, { unixTimeAt: (at: number) => start + at });
  for (const { at, text } of entries.filter((each) => each.at > from && each.at <= until)) {
    if (at - live.liveTime() < 1_000) inbox.onFrame({ at: instant(at), wire: text });
    if (at - live.liveTime() >= 1_000) advance(at, text);
  }

  if (until >= end) inbox.onStatus({ type: "ended", at: instant(end) });
  advance(Math.min(until, end));
  store.getState().showSession(live);
}

beforeAll(async () => {
  vi.stubGlobal("window", globalThis);
  vi.stubGlobal("location", { href: "http://localhost/?sample=lecture" });
  vi.stubGlobal("parent", globalThis);
  vi.stubGlobal("history", {
    state: null,
    replaceState: (state: unknown, _: string, href = location.href) => {
      Object.assign(history, { state });
      location.href = href;
    },
  });
  read(whole);

  stop = clicker.start();
  await vi.dynamicImportSettled();
  while (whole.store.getState().notice === undefined) {
    screens.push(look());
    slideNames.push(readAddress().slide);
    clicker.goOn();
  }
}, 120_000);

afterAll(() => {
  stop();
  vi.unstubAllGlobals();
});

const chapterOf = (title: string) => screens.filter(({ replay }) => replay.title.endsWith(title));
const stepOf = ({ replay, step }: (typeof screens)[number]) => replay.steps[step]!;
const slideWith = (words: string) => stepOf(screens.find(({ said }) => said.includes(words))!);

test("at most 70 clicks lead through every slide of every chapter, in order", () => {
  expect([...new Set(screens.map(({ replay }) => replay.title))]).toEqual(
    CHAPTERS.map(({ title }, index) => `Recording, ${index + 1} of 9: ${title}`),
  );
  expect(screens.map(({ said }) => said)).toEqual(
    CHAPTERS.flatMap(({ slides }) => slides).flatMap(({ asked, says }) =>
      [asked?.[1] ?? [], says.join(" ")].flat(),
    ),
  );
  expect(screens.length).toBeLessThanOrEqual(70);
});

test("each slide of the opening adds one thing to the picture", () => {
  const things = chapterOf("The cluster").map((screen) => {
    const { cluster, messages, timers, leavesOut, hidesRoles } = stepOf(screen);
    const nodes = [...cluster.nodes.values()];
    return [
      nodes.length,
      !hidesRoles && nodes.find(({ role }) => role === "leader")?.commonName,
      messages.filter(
        ({ details, source }) => details === "heartbeat" && nameOf(source) === "host-1",
      ).length,
      timers === undefined,
      nodes[0]?.raft?.term,
      !leavesOut?.includes("log"),
    ].filter(Boolean);
  });

  const all = [5, "host-1", 4, true, 1, true];
  expect(things).toEqual(all.map((_, index) => all.slice(0, index + 1)));
});

test.each([
  ["leader", "One server is the leader"],
  ["follower", "The blue ones are its followers"],
  ["heartbeat", "These messages tell"],
  ["timer", "the thin ring"],
  ["term", "numbered terms"],
  ["log", "a row of changes"],
  ["entr", "called entries"],
  ["index", "numbers them"],
  ["write", "is called a write"],
  ["majority", "more than half"],
  ["commit", "it is final"],
  ["candidate", "(a diamond)"],
  ["vote", "It asks for votes"],
  ["depose", "stops leading"],
])("“%s” is explained where it is first said", (word, explanation) => {
  expect(screens.find(({ said }) => said.toLowerCase().includes(word))?.said).toContain(
    explanation,
  );
});

test("the three rules come with pictures that the class has seen", () => {
  const rules = chapterOf("Three rules").filter(({ said }) => said.startsWith("Rule"));
  expect(rules.map((screen) => factsOf(stepOf(screen)))).toEqual(
    ["is elected leader", "three of five have K", "G stays"].map((words) =>
      factsOf(slideWith(words)),
    ),
  );
});

test.each([
  ["is elected leader", "host-2 in 3"],
  ["elect host-3 in term 5", "host-2 in 3, host-3 in 5"],
  ["That deposes host-2", "host-3 in 5"],
  ["for the leader of term 9", "host-1 in 11, host-4 in 9"],
  ["one leader again", "host-1 in 11"],
  ["That newer term deposes host-1", ""],
  ["the three that run elect host-2", "host-2 in 15"],
])("the picture of “%s” has the leaders “%s”", (words, leaders) => {
  expect(factsOf(slideWith(words)).leaders).toBe(leaders);
});

test("a slide that tells of an election counts no copies", () => {
  const elections = screens.map(stepOf).filter(({ write }) => write?.phase === "elected");
  expect(elections.map(({ tallies }) => tallies)).toEqual([[], [], []]);
});

test("no ring refills between the crash and the votes", () => {
  const shares = chapterOf("A crash")
    .slice(0, 4)
    .map((screen) => {
      const { cluster, at, race } = stepOf(screen);
      const timers = timersOfStep(screen.replay.steps, screen.step, whole.live.timers!);
      const followers = [...cluster.nodes.values()].filter(({ commonName }) =>
        /[245]/.test(commonName),
      );
      return followers.map((node) => {
        const { endsAt = NaN, timeoutMs = NaN } = timers.timerAt(node, cluster, at) ?? {};
        return (race?.timers.get(node.uuid)?.leftMs ?? endsAt - at) / timeoutMs;
      });
    });

  expect(shares.flat()).toHaveLength(12);
  for (const [n, later] of shares.slice(1).entries()) {
    for (const [member, share] of later.entries()) {
      expect(share).toBeLessThanOrEqual(shares[n]![member]!);
    }
  }
});

test.each([
  { width: 819, height: 560 },
  { width: 1_300, height: 880 },
])("members keep their size within a chapter, on a stage of $width by $height", (size) => {
  const layout = createLayout();
  layout.resize(size);
  const sizes = screens.map(({ replay, step }) => {
    const state = { ...whole.store.getState(), slowMotion: { replay, step, isPlaying: false } };
    layOut(layout, momentOf(state));
    layout.tick(Infinity);
    const { timers = whole.live.timers, write } = replay.steps[step]!;
    return `${replay.title} ${layout.radius[0]} ${timers?.hasRings === true && !write}`;
  });
  expect(new Set(sizes).size).toBe(CHAPTERS.length);
});

test("an old leader is pale only once the class has been asked about it", () => {
  const pale = screens.flatMap(({ said, ...slowMotion }) => {
    const state = { ...whole.store.getState(), slowMotion };
    const { hidesOutdated, cluster } = new SessionPicture(whole.live, () => false).show(
      state,
      false,
    );
    const leaders = [...cluster.nodes.values()].filter((node) => statusOf(node) === "leader");
    return leaders.length > 1 && !hidesOutdated ? said : [];
  });
  expect(pale).toEqual([expect.stringContaining("No: host-5 is in term 11.")]);
});

test("each chapter begins just before the operator did what it says", () => {
  const acts = [
    "mkdir a on host-3",
    "kill host-1",
    "cut host-2",
    "mount host-5",
    "thaw host-4",
    "kill host-5",
    "mount host-4",
  ];
  const next = CHAPTERS.filter(({ replay }) => replay !== undefined).map(({ time }) =>
    truth.find((line) => line.startsWith(time) && line.includes("ACT")),
  );
  expect(next.map((line) => /ACT (.*?)( \[|$)/.exec(line ?? "")?.[1])).toEqual(acts);
  expect(timeOf(/mkdir e on host-1 ended \[exit 1\]/)).toBe("18:17:23.748");
  expect(timeOf(/leader term=4 /)).toBe("never");
  expect(timeOf(/host-1 stops-sending reply-term=12/, "18:17")).toMatch(/^18:17:35/);
});

test("each question is answered at the step, and in the way, that its replay proves", () => {
  const scripted = screens.flatMap(({ isQuestion }, n) => (isQuestion ? screens[n + 1]! : []));
  const proved = CHAPTERS.filter(({ replay }) => replay !== undefined).map((chapter) => {
    const replay = findReplay(whole.live, chapter)!;
    const [question] = findQuestions(replay);
    return [
      question?.answer.replace("the committed one", "g stays"),
      replay.steps[question!.answeredIn]?.at,
    ];
  });
  expect(
    scripted.map((screen) => [screen.said.split(":")[0]?.toLowerCase(), stepOf(screen).at]),
  ).toEqual(proved);
});

// The simulator's leaders append a no-op, so no generated lecture has this answer.
test("host-2 really had Q on three members for 100 s without committing it", () => {
  expect(timeOf(/host-5 append index=13/)).toMatch(/^18:17:49/);
  expect(timeOf(/commit=1[3-9]/)).toMatch(/^18:19:29/);
});

test("a question shows no later step and no title, and adds no step to the replay", () => {
  for (const [n, { isQuestion, worded, replay, step, said }] of screens.entries()) {
    if (!isQuestion) continue;
    expect(worded.steps).toHaveLength(step + 1);
    expect(worded.title).not.toBe(replay.title);
    expect(replay).toBe(screens[n - 1]?.replay);
    expect(said.split(" ").length).toBeLessThanOrEqual(14);
  }
});

test("going back shows every slide and question, and so does a second run", () => {
  for (const { said } of screens.toReversed()) {
    expect(look().said).toBe(said);
    clicker.goBack();
  }

  for (const start of [() => undefined, () => clicker.keys.first?.()]) {
    start();
    for (const { said } of screens) {
      expect(look().said).toBe(said);
      clicker.goOn();
    }
  }
});

test("each slide and question has a link of its own", () => {
  const links = screens.map((screen, n) => {
    const steps = nameSteps(singlesOf(screen.replay.steps), linkClock(whole.live));
    const step = screen.replay.type === "stills" ? -1 : unfoldedStepIndex(screen);
    return slideNames[n] ?? steps[step ?? -1];
  });
  expect(screens.filter((_, n) => links[n] === undefined).map(({ said }) => said)).toEqual([]);
  expect(new Set(links).size).toBe(screens.length);
});

test("a slide's name opens it, and stored names stay", () => {
  const named = screens.flatMap(({ said }, n) =>
    slideNames[n] ? { name: slideNames[n], said } : [],
  );
  expect(named.map(({ name, said }) => `${name}: ${said.slice(0, 30)}`)).toMatchInlineSnapshot(`
    [
      "cluster: One server can crash, so we ke",
      "leader: One server is the leader, draw",
      "heartbeats: The leader sends heartbeats, a",
      "timers: Each follower has a timer: the",
      "terms: Time is divided into numbered ",
      "log: Each server keeps a log: a row",
      "write: We ask host-3 to make a folder",
      "majority: The leader waits until a major",
      "is-it-a-majority: Suppose only two followers sto",
      "crash: What if the leader fails? We a",
      "vote-again: The other three have already v",
      "cut: host-1 is back. What if the ne",
      "which-stays: The logs disagree about entry ",
      "restart: How does a follower catch up? ",
      "accept-entry: Compare the two frames. Will h",
      "old-leader: Later, host-4 leads term 9, an",
      "follow-old-leader: Two servers now act as leader.",
      "no-majority: What if most servers fail? We ",
      "commit-old-entry: A majority has Q, from an earl",
      "own-term: No: a majority is enough only ",
      "accept-gap: Compare the two frames. Will h",
      "rule-1: Rule 1: A leader needs the vot",
      "rule-2: Rule 2: A leader commits its n",
      "rule-3: Rule 3: The followers’ logs ar",
      "end: That is Raft: one leader, one ",
    ]
  `);

  for (const { name, said } of named) {
    stop();
    whole.store.getState().endSlowMotion();
    location.href = `http://localhost/?sample=lecture&slide=${name}`;
    stop = clicker.start();
    expect([look().said, readAddress().slide]).toEqual([said, name]);
  }
});

test.each([
  ["Each server keeps a log: a row of changes, called entries.", "log"],
  ["The leader waits until a majority has K: more than half.", "majority"],
  ["Rule 3: The followers’ logs are made to match the leader’s.", "rule-3"],
])("a tab that 0.12.0 left at “%s” is there after a reload", (slide, name) => {
  stop();
  whole.store.getState().endSlowMotion();
  history.replaceState({ notes: { slide } }, "", "http://localhost/?sample=lecture");
  stop = clicker.start();

  expect([stepOf(look()).headline, readAddress().slide]).toEqual([slide, name]);
  expect(readNote("slide")).toBeUndefined();
});

test("Esc holds every picture, and the next click goes on from it", async () => {
  const fresh = new LectureClicker(whole.store);
  whole.store.getState().endSlowMotion();
  stop();
  stop = fresh.start();
  await vi.dynamicImportSettled();

  for (const screen of screens) {
    fresh.keys.leave();
    expect(look().said).toBe(screen.said);
    fresh.goOn();
  }
});

// 0.11.0 made these links. The sixth and the last two name steps that the clicker skips.
test.each([
  [
    "write=10-1&step=1799172423526-yr31rc",
    "A write",
    "The leader adds it to its log, as entry 10.",
  ],
  ["election=1799172465350&step=1799172460760-vpj66r", "A crash", "host-3’s timer runs out first"],
  ["write=11-3&step=1799172556795-1ijotww", "A cut", "elect host-3 in term 5"],
  ["return=1799172750619&step=1799172750551-7gyl9j", "A restart", "The leader sends entry 12"],
  ["return=1799172910642&step=1799172908888-iw6xzu", "An old leader", "No: host-5 is in term 11."],
  ["write=13-11&step=1799173023879-153fboh", "No majority", "host-1 sends its entry to host-2."],
  ["return=1799173129916&step=1799173128762-k1kec1", "Looking back", "names its last entry: 13"],
  ["write=13-11&step=1799173129916-h0gzxc", "No majority", "It reaches four of five."],
  ["election=1799172465350&step=1799172460802-1twcqkh", "A crash", "host-4 refuses host-5."],
])("the link ?%s opens its step in “%s”", async (query, title, words) => {
  whole.store.getState().endSlowMotion();
  const href = `http://localhost/?sample=lecture&${query}`;
  const { election, write, return: back, step } = readAddress(href);
  const isLinked = (at = NaN) => Math.abs(start + at - Number(election)) < 50;
  if (write !== undefined) {
    watchWrite(whole.store, write, step);
  } else if (back !== undefined) {
    watchReturn(whole.store, findLinkedReturn(whole.live, Number(back), 50), step);
  } else {
    watchElection(
      whole.store,
      sessionElections(whole.live).find(({ to }) => isLinked(to)),
      step,
    );
  }
  await vi.dynamicImportSettled();

  const { replay, said } = look();
  expect([replay.title, said]).toEqual([
    expect.stringContaining(title),
    expect.stringContaining(words),
  ]);
  const names = nameSteps(singlesOf(replay.steps), linkClock(whole.live));
  expect(query).toContain(`step=${names[unfoldedStepIndex(look()) ?? -1]}`);
});

const LOADING = "Loading the lecture…";

/** The whole step, but for the list of exporters that its clusters take from the newest one. */
function drawn({ worded, step }: ReturnType<typeof look>): unknown {
  const { cluster, ...rest } = worded.steps[step]!;
  const nodes = [...cluster.nodes.values()].map(({ uuid, role, raft }) => ({ uuid, role, raft }));
  const all = { ...rest, nodes, title: worded.title, steps: worded.steps.length };
  const text = JSON.stringify(all, (key, value: unknown) => {
    if (key === "exporters") return undefined;
    return value instanceof Map || value instanceof Set ? [...value] : value;
  });
  return JSON.parse(text);
}

const DAY = new Date(start).toISOString().slice(0, 10);
const instantAt = (time: string) => Date.parse(`${DAY}T${time}Z`) - start;

/** A lecture whose recording has been read up to this time of day. */
async function startEarly(query = "", time = "18:07:38") {
  vi.stubGlobal("location", { href: `http://localhost/?sample=lecture&${query}` });
  vi.stubGlobal("matchMedia", () => ({ matches: true }));
  vi.stubGlobal("addEventListener", () => undefined);
  vi.stubGlobal("document", { querySelector: () => null });

  const page = newPage();
  const early = new LectureClicker(page.store);
  read(page, instantAt(time));

  // A page follows links for good, but a notice's timer would do so after the stubs are gone.
  const subscribe = vi.spyOn(page.store, "subscribe");
  followReplayLinks({ store: page.store, actions: {} as Actions });
  for (const { value } of subscribe.mock.results) onTestFinished(value as () => void);

  onTestFinished(early.start());
  await vi.dynamicImportSettled();
  return { page, early };
}

function untilShown({ store }: ReturnType<typeof fakePage>, title: string) {
  const shown = () => store.getState().slowMotion?.replay.title;
  return expect.poll(shown, { timeout: 30_000 }).toContain(title);
}

test("a chapter opens once its part is read, and the rest changes none of its slides", async () => {
  const { page, early } = await startEarly("", "18:07:00");
  let readUntil = "";

  for (const { title, until } of CHAPTERS) {
    // The click beyond the chapter before is kept.
    expect(page.store.getState().notice, title).toBe(until > readUntil ? LOADING : undefined);
    readUntil = until;
    read(page, instantAt(until));
    await untilShown(page, title);

    const chapter = chapterOf(title);
    expect(slidesOf(page, look(page).replay)).toEqual(slidesOf(whole, chapter[0]!.replay));
    for (const [term, color] of page.inbox.termColors.colorTerms) {
      expect(whole.inbox.termColors.colorTerms.get(term)).toBe(color);
    }

    for (const screen of chapter) {
      expect(drawn(look(page))).toEqual(drawn(screen));
      early.goOn();
    }
  }
}, 120_000);

test.each([
  ["election=1799172465350&step=1799172460760-vpj66r", "A crash", "host-3’s timer runs out first"],
  ["write=11-3&step=1799172556795-1ijotww", "A cut", "elect host-3 in term 5"],
  ["return=1799172750619&step=1799172750551-7gyl9j", "A restart", "The leader sends entry 12"],
  ["slide=vote-again", "A crash", "May they vote again?"],
])(
  "?%s opens once “%s” is read, whatever is clicked until then",
  async (query, title, words) => {
    const { page, early } = await startEarly(query);
    early.goOn();
    expect(page.store.getState()).toMatchObject({ slowMotion: undefined, notice: LOADING });

    read(page, instantAt(CHAPTERS.find((chapter) => chapter.title === title)!.until));
    await untilShown(page, title);
    expect(look(page).said).toContain(words);
    expect(page.store.getState().notice).toBeUndefined();
  },
  120_000,
);

test("no chapter speaks for a link to any other replay, so that waits for the whole recording", () => {
  const others = ["write=11-5", "write=43-15", "election=1799172562000", "return=1799172465350"];
  for (const query of others) {
    const link = readAddress(`http://localhost/?${query}`);
    expect(findLinkedChapter(whole.live, link), query).toBeUndefined();
  }
});

test("the first chapter opens if a link leads nowhere", async () => {
  const { page } = await startEarly("write=99-9");
  read(page);
  await untilShown(page, "The cluster");
}, 120_000);

test("the rules of Raft are checked once the recording has been read", async () => {
  const page = newPage();
  const ruleWatch = new RuleWatch(() => Promise.reject(new Error("It gets no message.")));
  Object.assign(page.live, { ruleWatch });
  read(page, instantAt("18:07:00"));
  onTestFinished(new LectureClicker(page.store).start());
  expect(ruleWatch.isPostponed).toBe(true);

  page.inbox.onStatus({ type: "ended", at: page.live.liveTime() });
  await expect.poll(() => ruleWatch.isPostponed, { timeout: 30_000 }).toBe(false);
});
