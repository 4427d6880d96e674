/** Texts around the lessons; what a lesson itself says is in classroom/core/lessons. */
import { type Instant, countOf, displayText } from "#viewer/core/base/index.ts";
import { formatCount, formatInstant } from "#workbench/app/store/format.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

/** How many characters of an unknown name an error message quotes. */
const NAME_LENGTH = 40;

export const lessonText = {
  label: "Lesson",
  number: (lesson: number) => `Lesson ${lesson}`,
  leave: "Close the lesson",
  step: "Step",
  stepOf: (step: number, steps: number) => `${step} of ${steps}`,
  picture: "Picture",
  logs: "Logs",
  replay: "Watch again",
  pause: "Pause",
  resume: "Play on",
  key: "Key",
  back: "Back",
  tryIt: "Open in playground",
  tryItShort: "Playground",
  onward: {
    playing: "Skip ahead",
    asking: "Show the answer",
    chosen: "Check",
    next: "Next",
    nextLesson: "Next lesson",
    finish: "Finish",
    end: "The end",
  },
  rightAnswer: "✓ correct",
  wrongAnswer: "✗ your answer",
  firstCounts: "Only your first try counts for the score.",

  termWord: "term",
  members: {
    all: "",
    old: " old",
    new: " new",
    word: " members",
    entry: (leader: string) => `${leader}’s last entry`,
    votes: (candidate: string) => `Votes for ${candidate}`,
  },
  clientAt: (server: string, client = "client") => `${client} at ${server}:`,
  vote: "vote",
  holds: (key: string) => `its ${key}`,
  onItsWay: "on its way",
  figureParts: "The figure of the Raft paper so far",
  now: "now",

  /** The legend's text for each kind of message, in the order of the legend. */
  kinds: {
    "pre-vote": "asks if it could win",
    "request-vote": "RequestVote",
    "append-entries": "AppendEntries",
    heartbeat: "heartbeat",
    "install-snapshot": "sends a snapshot",
    "write-request": "passes a write on",
    "read-index": "asks how far to read",
  },
  signs: {
    hollow: "hollow: a reply",
    timer: "election timer",
    marks: {
      votes: "filled circle: vote given; crossed out: refused",
      progress: "▲ nextIndex, ● matchIndex: known to match",
      "commit-index": "green bar: the server’s commit index",
    },
  },

  introduction: {
    bar: "Start here",
    title: "Raft in one minute",
    parts: [
      {
        title: "One server can fail",
        text:
          "A café keeps its prices on one server. If that server fails, nobody can sell " +
          "anything, and the prices may be lost.",
        picture: "A café asks for the price of tea. The only server has crashed.",
      },
      {
        title: "So several keep a copy",
        text:
          "Now three servers have the prices, and one may fail. Each writes every change into a " +
          "numbered list, its **log**. Same list, same prices.",
        picture: "Three servers with the same two entries. One of them has crashed.",
      },
      {
        title: "One of them leads",
        text:
          "The **leader** takes every change, adds it to its log and sends it to the others. A " +
          "change counts once a **majority** has it: more than half, here two of three.",
        picture: "The café sends a new price to the leader, which sends it to the two others.",
      },
      {
        title: "New leader, new term",
        text:
          "If the leader fails, a majority elects a new one. Every election starts a new " +
          "**term**. Terms are numbered, so all can tell a new leader from an old one.",
        picture:
          "The old leader has crashed. All have its entries. Another server leads term 2 and " +
          "has added one.",
      },
    ],
    summary:
      "**Raft** is the set of rules for this: how servers choose a leader, and how their logs " +
      "stay the same.",
    start: "See an election",
    cafe: "café",
    question: "Price of tea?",
    change: "pie = 5",
    crashed: "server, crashed",
    leader: "leader",
    logs: "each server’s log:",
  },

  lecture: {
    label: "Lecture",
    run: (number: string) => `Run ${displayText(number, NAME_LENGTH)}`,
    leave: "Leave the lecture, and keep this run",
    leaveShort: "Leave",
    noRun: (number: string) => `This lecture has no run ${displayText(number, NAME_LENGTH)}.`,
  },
  noLesson: (id: string, lessons: string) =>
    `There is no lesson “${displayText(id, NAME_LENGTH)}”. There are: ${lessons}.`,
  noStep: (id: string, lesson: string, steps: string) =>
    `There is no step “${displayText(id, NAME_LENGTH)}” in the lesson ${lesson}. ` +
    `There are: ${steps}.`,
};

export const lessonListText = {
  title: "Learn Raft",
  newcomer: "New to Raft? Start here",
  newcomerHint: "What it is for, in one minute",
  introduction: "Introduction: what Raft is for",
  playground: { title: "Playground", text: "Five servers to crash, cut off and write to" },
  goOn: (lesson: number) => `Go on with lesson ${lesson}`,
  place: (title: string, step: number, steps: number) => `${title}, step ${step} of ${steps}`,
  length: (minutes: number, steps: number) => `${minutes} min · ${steps} steps`,
  progress: (done: number, steps: number) => `${done} of ${steps} steps`,
  finished: "✓ done",
  afresh: "Start afresh",
  restore: "Restore progress",
  notSaved: "The browser's storage is full or blocked, so your progress is lost when you reload.",
  ofFile: {
    untitled: "Your teacher’s lesson",
    lecture: "Your teacher’s lecture",
    text: "Saved in this file",
  },
  lecture: {
    make: "Make a lecture",
    hint: "Choose steps and runs in the order of your lecture. One link leads through them.",
    chosen: (steps: number) => (steps === 0 ? "No step chosen yet" : countOf(steps, "step")),
    runs: {
      title: "Runs of simulations",
      run: (servers: number, length: Instant, actions: number) =>
        `${servers} servers, ${formatInstant(length)}, ${formatCount(actions, "action")}`,
      lesson: (title: string, steps: number) => `${title} (${formatCount(steps, "step")})`,
      link: "Link of a run",
      add: "Add",
      noRun: "This is not a link to a run. In the playground, Share… copies one.",
    },
    isLong: (characters: number) =>
      `This link has ${formatCount(characters, "character")}, more than many web servers accept.`,
    clear: "Clear",
    copy: "Copy the link",
    start: "Start the lecture",
  },
  right: (right: number, questions: number) => `· ${right} of ${questions} right`,
};

export const lessonSheetText = {
  openAll: "Print sheets",
  lesson: "Lesson",
  print: "Print",
  leave: "Back to the lesson",
  student: "Name",
  // The worksheet doesn't open with the lesson's summary, which would give the ending away.
  opening: "Answer in order, and finish a page before you turn it: the story continues.",
  why: "Why?",
  youDecide: "you decide",
  answers: "Answers",
  footer: (lesson: string) => `${pageText.name} · Lesson ${lesson}`,
};
