/** Says where a member's log has gaps, whose logs fill them, and what was assumed. */
import { type Instant, displayText, listOf } from "#viewer/core/base/index.ts";
import { possibleWriters } from "#diagnosis/core/logs/index.ts";
import { logGapsOf } from "../log-times.ts";
import type { OpenedLogs } from "../opened-logs.ts";
import { instantFormat } from "#workbench/app/store/index.ts";
import { logsText } from "../logs.text.ts";
import { useAppStore } from "#workbench/app/ui/page/index.ts";

const LENGTH = 400;

export function GapNotes({ logs }: { logs: OpenedLogs }) {
  const format = useAppStore(instantFormat);
  const gaps = logGapsOf(logs);
  const vague = gaps.filter(({ why }) => why === "seconds").map(({ member }) => member);
  const timeText = (at: Instant | undefined): string => (at === undefined ? "" : format(at));

  const notes = gaps.map((gap) => {
    const { why, parts } = gap;
    // All members that log in whole seconds share one note.
    if (why === "seconds" && gap.member !== vague[0]) return null;

    const writers = why === "no log" && possibleWriters(logs.history).get(gap.member);
    const member = why === "seconds" ? listOf(vague) : gap.member;
    const begin = timeText(parts[0]?.begin);
    const end = timeText(parts.at(-1)?.end);

    return (
      <p key={`${member} ${why}`} className="hint">
        {displayText(
          writers ? logsText.mayBe(member, writers) : logsText.gap({ ...gap, member }, begin, end),
          LENGTH,
        )}
      </p>
    );
  });

  return (
    <>
      {logs.history.allGroups?.hasMetadata && <p className="hint">{logsText.groups.ofMetadata}</p>}
      {notes}
      {logs.assumed.map((sentence) => (
        <p key={sentence} className="hint">
          {sentence}
        </p>
      ))}
    </>
  );
}
