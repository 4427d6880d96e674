/** The box that adds log lines and the texts of messages to what is shared. It shows those lines. */
import { useMemo, useState } from "react";
import { displayText } from "#viewer/core/base/index.ts";
import { Button } from "../ui/controls/index.ts";
import { useAppStore } from "../ui/page/index.ts";
import type { Session } from "../store/index.ts";
import { shareText } from "./export.text.ts";
import { quotedLines } from "./log-lines.ts";

const text = shareText.texts;
const AT_ONCE = 50;
const LINE_LENGTH = 4_000;

interface SharedTextsProps {
  readonly session: Session;
  readonly areIncluded: boolean;
  readonly onChange: (areIncluded: boolean) => void;
}

export function SharedTexts({ session: { logs }, areIncluded, onChange }: SharedTextsProps) {
  const problems = useAppStore((state) => state.session?.problems?.list);
  const explanations = useAppStore((state) => state.session?.explanations?.list);

  const lines = useMemo(
    () => quotedLines(logs, problems, explanations),
    [logs, problems, explanations],
  );

  const [shown, setShown] = useState(AT_ONCE);

  return (
    <div className="share-lines">
      <label>
        <input
          type="checkbox"
          checked={areIncluded}
          onChange={({ target }) => onChange(target.checked)}
        />
        {text.include}
      </label>
      {areIncluded && <p className="small muted">{text.masked}</p>}
      {areIncluded && lines.length > 0 && (
        <details
          className="small"
          onToggle={({ currentTarget }) =>
            currentTarget.parentElement?.scrollIntoView({ block: "nearest" })
          }
        >
          <summary>{text.show(lines.length)}</summary>
          <ul>
            {lines.slice(0, shown).map((line) => (
              <li key={line}>
                <samp translate="no" dir="ltr">
                  {displayText(line.replaceAll("\t", " "), LINE_LENGTH)}
                </samp>
              </li>
            ))}
          </ul>
          {lines.length > shown && (
            <Button className="link" onClick={() => setShown(2 * shown)}>
              {text.more}
            </Button>
          )}
        </details>
      )}
    </div>
  );
}
