/** Copies a text to the clipboard and says whether that worked. */
import { useEffect, useState } from "react";
import { pageText } from "./page.text.ts";
import { Button, Icon } from "./controls/index.ts";
import { copyText } from "./copy-text.ts";

const OUTCOME_MS = 2_500;

export function CopyButton(props: { label: string; text: () => string; small?: boolean }) {
  const [outcome, setOutcome] = useState<"copied" | "refused" | undefined>(undefined);
  useEffect(() => {
    if (outcome === undefined) return undefined;
    const timer = window.setTimeout(() => setOutcome(undefined), OUTCOME_MS);
    return () => window.clearTimeout(timer);
  }, [outcome]);

  const copy = async (): Promise<void> => {
    setOutcome((await copyText(props.text())) ? "copied" : "refused");
  };

  return (
    <span className="copy">
      <Button
        className={props.small === true ? "icon-button" : "button"}
        title={props.label}
        aria-label={props.small === true ? props.label : undefined}
        onClick={() => void copy()}
      >
        <Icon name={outcome === "copied" ? "check" : "copy"} />
        {props.small !== true && props.label}
      </Button>
      <span role="status" className={props.small === true ? "hidden" : "copy-outcome small muted"}>
        {outcome === "copied" && pageText.copied}
        {outcome === "refused" && pageText.copyRefused}
      </span>
    </span>
  );
}
