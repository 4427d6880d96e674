/** The list from which the user chooses one Raft group, or all of them. */
import { useState } from "react";
import { displayText } from "#viewer/core/base/index.ts";
import type { OpenedLogs } from "../opened-logs.ts";
import { logsText } from "../logs.text.ts";
import { Button, Icon, SearchField } from "#workbench/app/ui/controls/index.ts";
import "./log-groups.css";

const text = logsText.groups;
/** The most groups that are listed. The rest can be found by searching. */
const LISTED = 100;
const SEARCHED_FROM = 10;

export function LogGroups({ logs }: { logs: OpenedLogs }) {
  const [search, setSearch] = useState("");
  const { groups, group: shown, allGroups: all } = logs.history;
  const found = groups.filter(({ name }) => name.toLowerCase().includes(search.toLowerCase()));
  if (groups.length < 2) return null;

  const choose = (group: string | undefined): void => void logs.reopen({ ...logs.choice, group });
  return (
    <details className="log-groups" open={logs.choice.group === undefined && all === undefined}>
      <summary>
        <Icon name="down" />
        {all === undefined ? text.title : text.all}
        {shown !== undefined && (
          <bdi translate="no" className="ellipsis">
            {displayText(shown, 200)}
          </bdi>
        )}
        <span className="muted small">
          {all === undefined ? text.count(groups.length) : text.counts(all)}
        </span>
      </summary>
      {groups.length > SEARCHED_FROM && (
        <SearchField label={text.search} text={search} onText={setSearch} />
      )}
      <ul aria-label={text.list}>
        {logs.hasOverview === true && (
          <li>
            <Button
              className="line"
              aria-current={all !== undefined}
              onClick={() => choose(undefined)}
            >
              {text.all}
            </Button>
          </li>
        )}
        {found.slice(0, LISTED).map(({ name, elections }) => (
          <li key={name}>
            <Button className="line" aria-current={name === shown} onClick={() => choose(name)}>
              <bdi translate="no" className="ellipsis">
                {displayText(name, 200)}
              </bdi>
              <span className="muted small">{text.elections(elections)}</span>
            </Button>
          </li>
        ))}
      </ul>
      {found.length > LISTED && <p className="hint">{text.more(found.length - LISTED)}</p>}
    </details>
  );
}
