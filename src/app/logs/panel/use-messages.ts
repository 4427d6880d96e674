/** The texts of a few lines, read from their files when they come into view. */
import { useEffect, useState } from "react";
import type { LinePlace } from "../../../core/logs/index.ts";
import type { OpenedLogs } from "../opened/index.ts";
import { lineMessage } from "../lines/index.ts";

/** Those that have been read so far, in the same order. */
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
        lines.map(async ({ file, line }) => (await logs.lines(file, line, line))[0]),
      );
      if (!isWanted) return;
      setMessages(
        new Map(
          texts.map((found, at) => [keys[at] ?? "", lineMessage(found?.text ?? "", logs.history)]),
        ),
      );
    };
    void read();
    return () => void (isWanted = false);
    // oxlint-disable-next-line react/exhaustive-deps -- `wanted` stands for both lists
  }, [logs, wanted]);
  return keys.map((key) => messages.get(key));
}
