/** The texts of a few lines, read from their files when they come into view. */
import { useEffect, useState } from "react";
import { type LinePlace, type LogHistory, unfolded, unwrap } from "#diagnosis/core/logs/index.ts";
import type { OpenedLogs } from "../opened-logs.ts";
import { displayText } from "#viewer/core/base/index.ts";

/** The message of each line, in the order of `lines`. It is undefined until it has been read. */
export function useMessages(
  logs: OpenedLogs,
  lines: readonly LinePlace[],
): readonly (string | undefined)[] {
  const [messages, setMessages] = useState<ReadonlyMap<string, string>>(new Map());
  const keys = lines.map(({ file, line }) => `${line} ${file}`);
  const wanted = keys.join("\n");

  useEffect(() => {
    let isWanted = true;
    const read = async (): Promise<void> => {
      const texts = await Promise.all(
        lines.map(async ({ file, line }) => {
          const found = await logs.lines(file, line, line + FOLDED_LINES);
          return unfolded(found.map(({ text }) => text));
        }),
      );
      if (!isWanted) return;

      const places = wanted.split("\n");
      setMessages(
        new Map(texts.map((text, at) => [places[at] ?? "", lineMessage(text, logs.history)])),
      );
    };

    void read();
    return () => {
      isWanted = false;
    };
    // oxlint-disable-next-line react/exhaustive-deps, react/exhaustive-effect-dependencies -- `wanted` stands for both lists
  }, [logs, wanted]);

  return keys.map((key) => messages.get(key));
}

const LENGTH = 400;
/** How many continuation lines a message of `LENGTH` characters can take in YAML. */
const FOLDED_LINES = 8;
/** `unwrap` needs a year. Any will do, because the time is not used here. */
const YEAR = 2000;
/** Fields that are not worth showing: those of every line, and those that log collectors add. */
const COMMON =
  /^(?:[A-Z_@].*|level|ts|time|timestamp|msg|message|log|stream|logger|caller|stacktrace)$/;
/** Matches members' ids and addresses. Shorter hex strings may be something else. */
const ID = /[\da-f]{8,16}|[\w.-]+:\d+/g;

/** A line's message and values, without time, level and module. Names replace members' ids. */
function lineMessage(text: string, { members }: LogHistory): string {
  const { message, fields } = unwrap(text, YEAR);
  const values = Object.entries(fields)
    .filter(([key, value]) => !COMMON.test(key) && typeof value !== "object")
    .map(([key, value]) => `${key}=${String(value)}`);
  const short = displayText([message || text, ...values].join(" "), LENGTH);
  return short.replaceAll(ID, (id) => members.find(({ names }) => names.includes(id))?.name ?? id);
}
