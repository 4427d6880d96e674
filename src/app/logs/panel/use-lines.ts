/** The lines that the panel lists: those about Raft, or those with the text that is looked for. */
import { useEffect, useMemo, useState } from "react";
import type { OpenedLogs } from "../opened/index.ts";
import { type SearchProgress, type TimedLine, raftLinesOf, searchLines } from "../lines/index.ts";

/** A pause in typing after which the search begins. */
const TYPING_MS = 250;

export interface ListedLines {
  readonly lines: readonly TimedLine[];
  /** Absent while no text is looked for. */
  readonly search?: SearchProgress | undefined;
}

export function useLines(logs: OpenedLogs, text: string, member: string): ListedLines {
  const search = useSearch(logs, text);
  const all = search?.lines ?? raftLinesOf(logs.history);
  const lines = useMemo(
    () => (member === "" ? all : all.filter((line) => line.member === member)),
    [all, member],
  );
  return { lines, search };
}

const BEGUN: SearchProgress = { lines: [], searched: 0, isDone: false, isCut: false };

function useSearch(logs: OpenedLogs, text: string): SearchProgress | undefined {
  const [found, setFound] = useState<{ readonly text: string; readonly search: SearchProgress }>();
  useEffect(() => {
    let isWanted = true;
    const search = async (): Promise<void> => {
      const progress = searchLines(logs, text);
      for await (const next of progress) {
        if (!isWanted) return;
        setFound({ text, search: next });
      }
    };
    const timer = text === "" ? undefined : window.setTimeout(() => void search(), TYPING_MS);
    return () => {
      isWanted = false;
      window.clearTimeout(timer);
    };
  }, [logs, text]);
  if (text === "") return undefined;
  return found?.text === text ? found.search : BEGUN;
}
