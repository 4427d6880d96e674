/** The icon of a granted or refused vote. Without `vote`, it shows that no reply was seen. */
import { VOTE_MARKS, cssColor } from "#viewer/core/picture/theme/index.ts";

export function VoteMark({ vote }: { vote?: "granted" | "refused" | undefined }) {
  return (
    <svg className="glyph vote-mark" viewBox="-11 -11 22 22" aria-hidden="true" focusable="false">
      {VOTE_MARKS[vote ?? "unanswered"].parts.map(({ d, fill, stroke, width, dash }) => (
        <path
          key={d}
          d={d}
          style={{ fill: fill ? cssColor(fill) : "none", stroke: cssColor(stroke) }}
          strokeWidth={width}
          strokeDasharray={dash?.join(" ")}
          strokeLinecap="round"
          strokeLinejoin="round"
        />
      ))}
    </svg>
  );
}
