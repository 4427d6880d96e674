/** Lists the members' logs, their gaps, and how far their clocks were apart. */
import { useState } from "react";
import { displayText } from "#viewer/core/base/index.ts";
import type { LogMember } from "#diagnosis/core/logs/index.ts";
import { instantIn } from "../log-times.ts";
import type { OpenedLogs } from "../opened-logs.ts";
import { instantFormat } from "#workbench/app/store/index.ts";
import { logsText } from "../logs.text.ts";
import { useAppStore } from "#workbench/app/ui/page/index.ts";
import { Button, Icon } from "#workbench/app/ui/controls/index.ts";
import { GapNotes } from "./GapNotes.tsx";

const text = logsText.members;

export function MemberLogs({ logs }: { logs: OpenedLogs }) {
  const reopen = (clocks: ReadonlyMap<string, number> | undefined): void =>
    void logs.reopen({ ...logs.choice, clocks });
  const format = useAppStore(instantFormat);
  const { members, clocks, clockJumps } = logs.history;
  const corrected = [...clocks.values()].filter(({ offsetMs }) => offsetMs !== 0).length;
  const unchecked = [...clocks.values()].filter(
    ({ offsetMs, errorMs }) => offsetMs === 0 && errorMs === undefined,
  ).length;
  const { clocks: byHand } = logs.choice;

  return (
    <details className="log-members">
      <summary>
        <Icon name="down" />
        {text.title}
        <span className="muted small">{text.corrected(corrected, unchecked)}</span>
      </summary>
      <table className="figures">
        <tbody>
          {members.map((member) => (
            <tr key={member.name}>
              <th scope="row">
                <bdi translate="no">{displayText(member.name)}</bdi>
              </th>
              <td>
                {member.files.length === 0 ? (
                  text.noLog
                ) : (
                  <ClockField
                    key={clocks.get(member)?.offsetMs}
                    logs={logs}
                    member={member}
                    onChange={(ms) => reopen(new Map(byHand).set(member.name, ms))}
                  />
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {clockJumps.map(({ member, at, byMs, place }) => (
        <p key={`${place.line} ${place.file}`} className="hint">
          <bdi>
            {text.jump(displayText(member.name), byMs, format(instantIn(logs.history, at)))}
          </bdi>
        </p>
      ))}
      {byHand !== undefined && <Button onClick={() => reopen(undefined)}>{text.reset}</Button>}
      <GapNotes logs={logs} />
      {logs.unreadCount > 0 && <p className="hint">{text.unread(logs.unreadCount)}</p>}
      {logs.unread.map(({ file, line, text: original }) => (
        <p key={`${line} ${file}`} className="hint log-unread">
          <bdi>{logsText.place(displayText(file, 200), line)}</bdi>:{" "}
          <code translate="no">{displayText(original, 300)}</code>
        </p>
      ))}
    </details>
  );
}

function ClockField(props: {
  logs: OpenedLogs;
  member: LogMember;
  onChange: (offsetMs: number) => void;
}) {
  const { logs, member, onChange } = props;
  const { offsetMs = 0, errorMs } = logs.history.clocks.get(member) ?? {};
  const before = (offsetMs / 1_000).toFixed(3);
  const [value, setValue] = useState(before);

  const submit = (): void => {
    const ms = 1_000 * Number(value);
    if (value.trim() === "" || !Number.isFinite(ms)) {
      setValue(before);
    } else if (value !== before) {
      onChange(ms);
    }
  };

  const isByHand = logs.choice.clocks?.has(member.name) === true;
  return (
    <form
      className="line"
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <input
        className="field"
        type="number"
        step="any"
        aria-label={text.clock(displayText(member.name))}
        value={value}
        onChange={({ target }) => setValue(target.value)}
        onBlur={submit}
      />
      <span className="muted small">
        {isByHand
          ? text.byHand
          : errorMs === undefined
            ? text.unknownError
            : errorMs === 0
              ? text.isFirst
              : text.error(errorMs)}
      </span>
    </form>
  );
}
