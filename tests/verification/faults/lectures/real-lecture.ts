/** Reads a run of real processes as a lecture. Its truth is the schedule, and the members' own word. */
import { readRecording } from "#workbench/core/stream/recording/index.ts";
import { type Line, endOf, messagesIn, startingAt } from "../../laws/stream.ts";
import type { MemberState } from "../saved-run.ts";
import type { Observations } from "../truth.ts";
import type { PlayedLecture } from "./play.ts";
import { EXPORTER_DELAY_MS } from "./sources.ts";
import type { TrueEvent, TrueFault, TrueMoment } from "./true-past.ts";

export function lectureOf(run: Observations): PlayedLecture {
  const stream: Line[] = [];
  let start = 0;
  for (const entry of readRecording(run.lines.join("\n"))) {
    if (entry.type === "header") start = entry.header.start ?? 0;
    if (entry.type === "frame") stream.push({ at: entry.at, messages: messagesIn(entry.text) });
    if (entry.type === "gap") {
      stream.push({ at: entry.at, messages: [], gap: entry.text === "lost" ? "lost" : "open" });
    }
  }

  const nodes = stream.flatMap(({ messages }) =>
    messages.flatMap((each) => (each.type === "state" ? each.nodes : [])),
  );
  const uuids = new Map(nodes.map(({ commonName, uuid }) => [commonName, uuid]));
  const reading = { ...run, start, uuidOf: (name: string) => uuids.get(name) ?? name };
  const lateAt = endOf(stream) / 2;

  return {
    truth: {
      moments: momentsIn(reading, endOf(stream)),
      events: eventsIn(reading),
      faults: faultsIn(reading),
    },
    delayMs: EXPORTER_DELAY_MS,
    viewers: [
      { name: "first", from: 0, stream },
      { name: "late", from: lateAt, stream: startingAt(stream, lateAt) },
    ],
  };
}

interface Reading extends Observations {
  /** The Unix time at which the recording begins. */
  readonly start: number;
  readonly uuidOf: (name: string) => string;
}

function statesIn({ testimony }: Reading): MemberState[] {
  return testimony.filter((each) => "s" in each).toSorted((a, b) => a.t - b.t);
}

function faultsIn({ schedule, start, uuidOf }: Reading): readonly TrueFault[] {
  return schedule.flatMap(({ t, fault, kind, on }) => {
    if (kind === undefined || on === undefined) return [];
    const until = schedule.find(({ repair }) => repair === fault)?.t ?? Infinity;
    return { kind, members: on.split("+").map(uuidOf), from: t - start, until: until - start };
  });
}

function momentsIn(reading: Reading, end: number): readonly TrueMoment[] {
  const { schedule, start, uuidOf } = reading;
  const waiting = statesIn(reading).toReversed();
  const newest = new Map<string, MemberState>();

  /** A process that was started runs only once it has spoken. */
  const stoppedAt = new Map<string, number>();
  const moments: TrueMoment[] = [];
  for (let at = 0; at <= end; at += 100) {
    const now = start + at;
    while ((waiting.at(-1)?.t ?? Infinity) <= now) {
      newest.set(waiting.at(-1)!.member, waiting.pop()!);
    }

    const {
      down = [],
      frozen = [],
      cuts = [],
    } = schedule.findLast(({ t, conditions }) => conditions && t <= now)?.conditions ?? {};
    for (const name of down) stoppedAt.set(name, now);
    const states = [...newest.values()];
    const running = states.filter(
      ({ member, t }) => t > (stoppedAt.get(member) ?? 0) && !frozen.includes(member),
    );
    const byMember = (key: "term" | "commit" | "last"): Map<string, number> =>
      new Map(states.map((state) => [uuidOf(state.member), state[key]]));
    const [furthest] = states.toSorted((a, b) => b.commit - a.commit);
    if (furthest === undefined) continue;

    moments.push({
      at,
      voters: furthest.conf.split(",").map(uuidOf),
      running: running.map(({ member }) => uuidOf(member)),
      frozen: frozen.map(uuidOf),
      cuts: new Set(cuts.map((cut) => cut.split(" ").map(uuidOf).join(" "))),
      claimants: running.filter(({ s }) => s === "Leader").map(({ member }) => uuidOf(member)),
      terms: byMember("term"),
      commits: byMember("commit"),
      logEnds: byMember("last"),
    });
  }

  return moments;
}

/**
 * Members are asked only a few times a second. So one may have stood in each term that it has
 * passed, and may have installed a snapshot wherever its log has leapt.
 */
function eventsIn(reading: Reading): readonly TrueEvent[] {
  const { schedule, testimony, start, uuidOf } = reading;
  const events: TrueEvent[] = [];

  const add = (type: TrueEvent["type"], t: number, name: string, term: number): void => {
    const isKnown =
      type === "won" && events.some((each) => each.type === type && each.term === term);
    if (!isKnown) events.push({ type, at: t - start, member: uuidOf(name), term });
  };
  for (const each of testimony) if ("won" in each) add("won", each.t, each.member, each.won);

  for (const { t, kind, on = "" } of schedule) {
    if (kind === "handover") add("handed over", t, on, 0);
  }

  const newest = new Map<string, MemberState>();
  for (const state of statesIn(reading)) {
    const { t, member, s, term, last } = state;
    const before = newest.get(member) ?? state;
    newest.set(member, state);

    for (let passed = before.term + 1; passed <= term; passed += 1) {
      add("stood", before.t, member, passed);
    }

    if (s === "Candidate") add("sounded out", t, member, term);
    if (s === "Leader") add("won", t, member, term);

    if (before.s === "Leader" && (s !== "Leader" || term > before.term)) {
      add("stepped down", t, member, term);
    }

    if (last > before.last + 1) add("installed", t, member, term);
  }

  return events.toSorted((a, b) => a.at - b.at);
}
