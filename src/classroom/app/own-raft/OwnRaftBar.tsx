/** The top bar for a student's test: which test it is, how it ended, and links to other views. */
import { useState } from "react";
import { type TestRun, failedStepOf, openingOf, passOf } from "#classroom/core/own-raft/index.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { sourceTitle } from "#workbench/app/store/session-title.ts";
import { shortcutOf } from "#viewer/app/input/key-table.ts";
import { PAGE_KEYS } from "#workbench/app/keys/keys.ts";
import { passKeyOn } from "#workbench/app/keys/pass-key-on.ts";
import { Button, IconButton, Logo, Select } from "#workbench/app/ui/controls/index.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { useActions, useAppStore } from "#workbench/app/ui/page/index.ts";
import { ownRaftText as text } from "./own-raft.text.ts";
import { SourceDialog } from "#workbench/app/header/SourceDialog.tsx";

export function OwnRaftBar({ runs, run }: { runs: readonly TestRun[]; run: TestRun | undefined }) {
  const actions = useActions();
  const title = useAppStore(sourceTitle);
  const [isChoosing, setChoosing] = useState(false);
  const failure = run && failedStepOf(run);
  const sequenceKey = shortcutOf(PAGE_KEYS, "nextViewMode");

  const toOperator = (then?: () => void) => (): void => {
    actions.setOperatorView(true);
    then?.();
  };

  return (
    <header className="lesson-bar">
      <span className="lesson-brand line">
        <Logo />
        <b translate="no">{pageText.name}</b>
      </span>
      <h1>
        <span className="run-title">{text.title}</span>{" "}
        {runs.length < 2 && <bdi>{run?.name ? text.testName(run, 0) : title}</bdi>}
      </h1>
      {run !== undefined && runs.length > 1 && (
        <Select
          aria-label={text.chooseTest}
          value={runs.indexOf(run)}
          options={runs.map((each, index) => [index, optionOf(each, index)])}
          onChoice={(index) => actions.seek(openingOf(runs[Number(index)] ?? run))}
        />
      )}
      {failure && <b className="failed-word">{text.failedAt(failure.at)}</b>}
      {!failure && run && passOf(run) && <span className="muted">{text.passed}</span>}
      <span className="lesson-space" />
      <Button className="button quiet" onClick={toOperator()}>
        {text.operatorView}
      </Button>
      <Button
        className="button quiet wide-only"
        onClick={toOperator(() => passKeyOn({ key: sequenceKey }, "picture"))}
      >
        {text.sequence} <kbd translate="no">{sequenceKey}</kbd>
      </Button>
      <Button
        className="button quiet wide-only"
        onClick={toOperator(() => actions.setSharing(true))}
      >
        {headerText.share}
      </Button>
      <Button className="button quiet wide-only" onClick={() => setChoosing(true)}>
        {text.open}
      </Button>
      <IconButton icon="close" label={text.close} onClick={() => actions.closeSource()} />
      {isChoosing && <SourceDialog onClose={() => setChoosing(false)} />}
    </header>
  );
}

function optionOf(run: TestRun, index: number): string {
  const sign = failedStepOf(run) ? "✗ " : passOf(run) ? "✓ " : "";
  const isWrong = run.findings.some(({ level }) => level === "wrong");
  const found = run.findings.length > 0 ? `, ${text.findings(isWrong, run.findings.length)}` : "";
  return `${sign}${text.testName(run, index)}${found}`;
}
