/** The Raft groups without a leader, or without a known one. Each opens its own history. */
import { useId } from "react";
import { capital, displayText } from "#viewer/core/base/index.ts";
import type { GroupTally } from "#diagnosis/core/logs/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import type { OpenedLogs } from "../opened-logs.ts";
import { groupsText as text } from "./groups.text.ts";

const LISTED = 50;

export function LeaderlessGroups(props: {
  logs: OpenedLogs;
  tally: GroupTally;
  many: string;
  time: (at: number) => string;
}) {
  const { logs, tally, many, time } = props;
  const id = useId();
  const all = [...tally.none, ...tally.unknown];
  if (all.length === 0) return null;

  return (
    <>
      <h3 id={id}>{text.without(capital(many), tally.unknown.length === 0)}</h3>
      <ul className="groups-list" aria-labelledby={id}>
        {all.slice(0, LISTED).map(({ group, state, former, complaint }) => (
          <li key={group}>
            <span className={`group-mark ${state}`} />
            <Button className="link" onClick={() => void logs.reopen({ ...logs.choice, group })}>
              <bdi translate="no">{displayText(group, 200)}</bdi>
            </Button>{" "}
            <bdi className="muted">
              {former ? text.led(displayText(former.name), time(former.until)) : text.neverLed}
            </bdi>{" "}
            <bdi className="muted">
              {complaint
                ? text.complains(displayText(complaint.by), time(complaint.at))
                : former && text.silent}
            </bdi>
          </li>
        ))}
      </ul>
      {all.length > LISTED && <p className="hint">{text.more(all.length - LISTED)}</p>}
    </>
  );
}
