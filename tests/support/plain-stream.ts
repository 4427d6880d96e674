/** For tests: scripts what an exporter sends that uses nothing beyond the specification. */
import { instant } from "#viewer/core/base/index.ts";
import { type Message, type Origin, encode } from "#viewer/core/protocol/index.ts";
import {
  LINE,
  type RecordingEntry,
  createLineWriter,
  headerLine,
} from "#workbench/core/stream/recording/index.ts";
import { shownIn } from "./app/exporter-runs.ts";
import { fakePage } from "./app/fake-session.ts";
import { verdictAt } from "./verdicts.ts";

export const ALL = ["ash", "birch", "cedar", "douglas", "elm"];
export const BUT_ASH = ALL.slice(1);

export interface Habits {
  /** The stream has only this member's messages, unless the exporter `seesAll`. */
  readonly current?: string;
  readonly seesAll?: boolean;
  readonly call?: string;
  /** Empty if no replies are reported. */
  readonly reply?: string;
  /** The one extension that a script may use. */
  readonly hasTerms?: boolean;
}

/** A stream that begins with ash as the leader. Its messages may be scripted in any order. */
export function plainStream(habits: Habits = {}, firstLeaders = ["ash"]) {
  const { current, call = "heartbeat", reply = `${call}-reply`, hasTerms } = habits;
  const own = habits.seesAll ? undefined : current;
  const entries: Extract<RecordingEntry, { type: "frame" | "gap" }>[] = [];
  const sorted = () => entries.toSorted((a, b) => a.at - b.at);

  const nodeOf = (uuid: string, role: string, term: number) => ({
    uuid,
    state: uuid === current ? `current|${role}` : role,
    ...(hasTerms && { raft: { term } }),
  });

  const script = {
    adds(at: number, message: Message) {
      entries.push({ type: "frame", at: instant(at), text: encode(message) });
      return script;
    },
    /** Adds a frame as an exporter has written it, which decoding may change. */
    writes(at: number, frame: object) {
      entries.push({ type: "frame", at: instant(at), text: JSON.stringify(frame) });
      return script;
    },
    lists(at: number, leaders: readonly string[], members = ALL, origin?: Origin) {
      const nodes = members.map((uuid) => nodeOf(uuid, leaders.includes(uuid) ? "leader" : "", 1));
      return script.adds(at, { type: "state", nodes, ...(origin && { origin }) });
    },
    says(at: number, uuid: string, role: string, term = 2) {
      return script.adds(at, {
        type: "nodechange",
        action: "update",
        node: nodeOf(uuid, role, term),
      });
    },
    sends(at: number, source: string, target: string, details: string) {
      const isSeen = details !== "" && [source, target].includes(own ?? source);
      return isSeen ? script.adds(at, { type: "event", source, target, details }) : script;
    },
    leads(leader: string, from: number, until: number, repliers = ALL, pauses = [200]) {
      for (let at = from, round = 0; at < until; at += pauses[round++ % pauses.length]!) {
        for (const uuid of ALL.filter((each) => each !== leader)) {
          script.sends(at, leader, uuid, call);
          if (repliers.includes(uuid)) script.sends(at + 3, uuid, leader, reply);
        }
      }
      return script;
    },
    wins(at: number, uuid: string, term = 2) {
      if ((own ?? uuid) === uuid) script.says(at - 30, uuid, "candidate", term);
      return script.says(at, uuid, "leader", term);
    },
    /** What was sent in this time arrives together at its end. */
    stalls(from: number, until: number) {
      for (const [index, entry] of entries.entries()) {
        if (entry.at >= from && entry.at < until) entries[index] = { ...entry, at: instant(until) };
      }
      return script;
    },
    isAway(from: number, until: number) {
      entries.push({ type: "gap", at: instant(from), text: "lost" });
      entries.push({ type: "gap", at: instant(until), text: "open" });
      return script;
    },

    recording() {
      const write = createLineWriter("input");
      const lines = sorted().map(({ type, at, text }) => write(at, LINE[type], text));
      return headerLine({}) + lines.join("");
    },
    status: (from = 0) => verdictAt(sorted().filter(({ at }) => at >= from))!,
    page() {
      const page = fakePage(undefined, 65_536);
      for (const { type, at, text } of sorted()) {
        if (type === "gap" && text === "open") {
          page.inbox.onStatus({ type: "open", at });
        } else {
          page.advance(at, text);
        }
      }
      return { ...page, ...shownIn(page) };
    },
    cards: () => script.page().cards.map(({ text }) => text),
  };

  return script.lists(0, firstLeaders);
}

/** ash's last heartbeat is at 29.9 s. */
export function calmStream(habits?: Habits) {
  return plainStream(habits).leads("ash", 100, 30_000);
}
