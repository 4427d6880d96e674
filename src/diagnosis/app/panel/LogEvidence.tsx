/** The lines that prove an incident's reason, or point to it. Each opens in its file. */
import type { ComponentProps } from "react";
import { displayText, instant } from "#viewer/core/base/index.ts";
import { addressOfLogLine } from "#workbench/app/browser/links.ts";
import type { Explanation } from "#viewer/core/protocol/index.ts";
import type { OpenedLogs } from "../opened-logs.ts";
import { raftLinesOf } from "../raft-lines.ts";
import { logsText } from "../logs.text.ts";
import { useActions } from "#workbench/app/ui/page/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { isSameLine, openLine } from "./line-choice.ts";
import { useMessages } from "./use-messages.ts";
import "./log-evidence.css";

const WARNINGS_SHOWN = 2;

type Place = Explanation["evidence"][number];

/**
 * `logs` is undefined if the page doesn't have the files, as in a live view or a shared recording.
 */
export function LogEvidence({
  logs,
  explanation,
}: {
  logs: OpenedLogs | undefined;
  explanation: Explanation;
}) {
  const { evidence, confidence } = explanation;
  if (evidence.length === 0) return <Warnings logs={logs} explanation={explanation} />;

  const title = (confidence === "proven" ? logsText.evidence.proof : logsText.evidence.hints)(
    evidence.length,
  );

  return (
    <div className="log-evidence">
      <h4 className="muted small">{title}</h4>
      <ul>
        {logs === undefined ? (
          evidence.map((place) => (
            <li key={`${place.line} ${place.file}`} className="small">
              <LiveLine {...place} />
            </li>
          ))
        ) : (
          <Lines logs={logs} evidence={evidence} />
        )}
      </ul>
    </div>
  );
}

/** For an incident that no line explains: the warnings that the members logged at that time. */
function Warnings({ logs, explanation }: ComponentProps<typeof LogEvidence>) {
  const actions = useActions();
  const { warnings = [], at } = explanation;
  if (warnings.length === 0) return null;

  const open = ({ file, line }: Place): void => {
    const member = logs?.history.members.find(({ files }) => files.includes(file))?.name ?? "";
    openLine(actions, { file, line, member, at: instant(at) });
  };

  return (
    <div className="log-evidence">
      <h4 className="muted small">{logsText.evidence.warnings}</h4>
      <ul>
        {warnings.slice(0, WARNINGS_SHOWN).map(({ text, count, ...place }) => {
          const rest = (
            <>
              {count > 1 && ` · ${logsText.evidence.times(count)}`}
              <bdi translate="no" dir="ltr" className="log-message">
                {displayText(text, 400)}
              </bdi>
            </>
          );

          return (
            <li key={`${place.line} ${place.file}`} className="small">
              {logs === undefined ? (
                <>
                  <LiveLine {...place} />
                  {rest}
                </>
              ) : (
                <Button className="link small" onClick={() => open(place)}>
                  <PlaceName {...place} />
                  {rest}
                </Button>
              )}
            </li>
          );
        })}
      </ul>
    </div>
  );
}

/** Links to a followed log's line. It opens in a new tab, so that the live view stays open. */
function LiveLine(place: Place) {
  const address = addressOfLogLine(place.file, place.line);
  if (address === undefined) return <PlaceName {...place} />;
  return (
    <a className="link" href={address} target="_blank" rel="noreferrer" title={logsText.openInTab}>
      <PlaceName {...place} />
    </a>
  );
}

function Lines({ logs, evidence }: { logs: OpenedLogs; evidence: readonly Place[] }) {
  const actions = useActions();
  const messages = useMessages(logs, evidence);

  return evidence.map((place, index) => (
    <li key={`${place.line} ${place.file}`}>
      <Button
        className="link small"
        onClick={() => {
          const lines = raftLinesOf(logs.history);
          openLine(
            actions,
            lines.find((line) => isSameLine(line, place)),
          );
        }}
      >
        <PlaceName {...place} />
        <bdi translate="no" dir="ltr" className="log-message">
          {messages[index]}
        </bdi>
      </Button>
    </li>
  ));
}

function PlaceName({ file, line, isObject }: Place) {
  return (
    <strong>
      <bdi>{logsText.place(displayText(file, 80), line, isObject)}</bdi>
    </strong>
  );
}
