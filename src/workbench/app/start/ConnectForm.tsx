/** Connects to a host that the viewer enters, or to a recent one; says how to start an exporter. */
import { useId, useRef, useState } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { displayText, trimAddress } from "#viewer/core/base/index.ts";
import { startText } from "./start.text.ts";
import { useActions, useAppStore } from "../ui/page/index.ts";
import { Button, IconButton, MarkedText, AddressField } from "../ui/controls/index.ts";

const text = startText.connect;
const URL_LENGTH = 80;

export function ConnectForm({ onConnected }: { onConnected: () => void }) {
  const actions = useActions();
  const [url, setUrl] = useState("");
  const [problem, setProblem] = useState<string | undefined>(undefined);
  const field = useId();
  const hint = useId();

  const connect = (to: string): void => {
    const refusal = actions.connect(to);
    setProblem(refusal);
    if (refusal === undefined) onConnected();
  };

  return (
    <div className="connect">
      <form
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          connect(trimAddress(url));
        }}
      >
        <h3>
          <label htmlFor={field}>{text.label}</label>
        </h3>
        <div className="connect-row">
          <AddressField
            id={field}
            className="field mono"
            placeholder={text.example}
            aria-invalid={problem !== undefined}
            aria-describedby={hint}
            value={url}
            onChange={(event) => {
              setUrl(event.target.value);
              setProblem(undefined);
            }}
          />
          <Button type="submit" className="button primary">
            {text.submit}
          </Button>
        </div>
        <p id={hint} className="problem small" role="status">
          {problem}
        </p>
      </form>
      <RecentHosts onConnect={connect} />
      <ExporterHelp />
    </div>
  );
}

function RecentHosts({ onConnect }: { onConnect: (url: string) => void }) {
  const recent = useAppStore((state) => state.recent);
  const actions = useActions();
  const title = useId();
  const list = useRef<HTMLUListElement>(null);
  if (recent.length === 0) return null;

  return (
    <div className="recent">
      <p id={title} className="muted small">
        {text.recent}
      </p>
      <ul ref={list} aria-labelledby={title}>
        {recent.map((url) => (
          <li key={url}>
            <Button className="recent-open mono" onClick={() => onConnect(url)}>
              <bdi translate="no">{displayText(url, URL_LENGTH)}</bdi>
            </Button>
            <IconButton
              icon="close"
              label={text.forget(displayText(url, URL_LENGTH))}
              onClick={() => {
                // This button is about to disappear, so the field above gets the focus.
                moveFocus(list.current?.closest(".connect")?.querySelector("input"));
                actions.forgetRecent(url);
              }}
            />
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Help for viewers who have no exporter yet. */
function ExporterHelp() {
  return (
    <details className="exporter-help muted small">
      <summary>{startText.exporter.question}</summary>
      {startText.exporter.steps.map((step) => (
        <p key={step}>
          <MarkedText text={step} as="code" />
        </p>
      ))}
    </details>
  );
}
