/** The panel of the original log lines: searched, filtered, and in step with the playhead. */
import { useEffect, useMemo, useState } from "react";
import { readAddress } from "#workbench/app/browser/index.ts";
import { type SearchProgress, searchLines } from "../search-lines.ts";
import { type TimedLine, raftLinesOf } from "../raft-lines.ts";
import { type OpenedLogs, selectOpenedLogs } from "../opened-logs.ts";
import { logsText } from "../logs.text.ts";
import { useActions, useAppStore } from "#workbench/app/ui/page/index.ts";
import { SearchField, Select } from "#workbench/app/ui/controls/index.ts";
import { LineList } from "./LineList.tsx";
import { LineReader } from "./LineReader.tsx";
import { MemberLogs } from "./MemberLogs.tsx";
import { chooseLine } from "./line-choice.ts";
import "./logs.css";

/** Whether the line named in the URL has been shown. That happens only once per page load. */
let isLinkFollowed = false;

export function LogsTab() {
  const logs = useAppStore(selectOpenedLogs);
  return logs === undefined ? null : <LogLines logs={logs} />;
}

function LogLines({ logs }: { logs: OpenedLogs }) {
  const [text, setText] = useState("");
  const names = logs.history.members
    .filter(({ files }) => files.length > 0)
    .map(({ name }) => name);
  const [chosenMember, setMember] = useState("");
  // Another Raft group of the same logs may not have that member.
  const member = names.includes(chosenMember) ? chosenMember : "";
  const { lines, search } = useLines(logs, text.trim(), member);
  const chosen = useAppStore((state) => state.logLine);
  const actions = useActions();

  useEffect(() => {
    if (isLinkFollowed) return;
    const { line } = readAddress();
    const linked = raftLinesOf(logs.history).find((each) => each.line === line);
    if (linked === undefined) return;
    isLinkFollowed = true;
    chooseLine(actions, linked);
  }, [actions, logs]);

  const isOpen =
    chosen !== undefined && logs.history.members.some(({ files }) => files.includes(chosen.file));

  return (
    <div className={`log-lines${isOpen ? " has-reader" : ""}`}>
      <div className="log-filters">
        <SearchField label={logsText.search} text={text} onText={setText} />
        <Select
          aria-label={logsText.member}
          value={member}
          onChoice={setMember}
          options={[["", logsText.allMembers], ...names.map((name) => [name, name] as const)]}
        />
      </div>
      <p className="log-state muted small" role="status">
        {search === undefined
          ? logsText.about(lines.length)
          : !search.isDone
            ? logsText.searching(search.searched)
            : logsText.found(lines.length, search.isCut)}
      </p>
      <LineList logs={logs} lines={lines} chosen={chosen} isWhole={search?.isDone ?? true} />
      {isOpen && <LineReader key={chosen.file} logs={logs} chosen={chosen} />}
      <MemberLogs logs={logs} />
    </div>
  );
}

/** A pause in typing after which the search begins. */
const TYPING_MS = 250;

interface ListedLines {
  readonly lines: readonly TimedLine[];
  /** Absent while there is no search. */
  readonly search?: SearchProgress | undefined;
}

/** The lines that the panel lists: those about Raft, or those that match the search. */
function useLines(logs: OpenedLogs, text: string, member: string): ListedLines {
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
