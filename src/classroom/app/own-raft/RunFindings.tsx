/**
 * The side column of a test: a finding with its proof, the failure message, and the checked rules.
 */
import { type ReactNode, useState } from "react";
import { type Instant, displayText } from "#viewer/core/base/index.ts";
import type { CheckReport } from "#classroom/core/check/index.ts";
import { type MessageEvidence, evidenceText } from "#workbench/core/history/detect/violation.ts";
import { type TestRun, failedStepOf } from "#classroom/core/own-raft/index.ts";
import { testMarkOf } from "#classroom/core/printed/index.ts";
import { STEPPER } from "#viewer/app/input/double-click.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { Dialog } from "#workbench/app/ui/Dialog.tsx";
import { useActions } from "#workbench/app/ui/page/index.ts";
import { type NameOfNode, paperNameOf, namesIn, ownRaftText as text } from "./own-raft.text.ts";

export type CheckedRules = CheckReport["rules"];

export function RunFindings(props: {
  run: TestRun;
  at: Instant;
  chosen: number;
  rules: CheckedRules;
  onFinding: (by: number) => void;
}) {
  const { run, at, chosen, rules } = props;
  const actions = useActions();
  const finding = run.findings[chosen];
  const failure = failedStepOf(run);
  const { length } = run.findings;

  return (
    <>
      <div className="verdict-head" aria-live="polite">
        {finding !== undefined && (
          <p>
            <b className={finding.level === "wrong" ? "failed-word" : ""}>
              {text.place(finding.level === "wrong", chosen + 1, length)}
            </b>
            {finding.section && finding.kind !== "stalled" && ` · ${text.paper(finding.section)}`}
            <Button className="as-link" onClick={() => props.onFinding(1)} {...STEPPER}>
              {length > 1 ? text.next : text.show}
            </Button>
          </p>
        )}
        <h2>{finding === undefined ? titleWithout(rules) : (finding.title ?? finding.sentence)}</h2>
      </div>
      {finding?.title !== undefined && <p>{finding.sentence}</p>}
      {finding?.proof !== undefined && (
        <Proof proof={finding.proof} at={at} nameOf={namesIn(run)} />
      )}
      {finding?.proof !== undefined && run.conventions.isRenumbered && (
        <p className="verdict-small muted">{text.renumbered}</p>
      )}
      {finding?.advice && <p className="verdict-small">{withCode(finding.advice)}</p>}
      {failure !== undefined && (
        <p className="verdict-small">
          <Button className="" onClick={() => actions.seek(failure.at)}>
            <b className="failed-word">
              {text.failure(finding && failure.at - finding.at)}
              {failure.text === "" ? "." : ":"}
            </b>{" "}
            <bdi translate="no">{displayText(failure.text, 500)}</bdi>
          </Button>
        </p>
      )}
      <Coverage rules={rules} />
    </>
  );
}

/** Renders the parts of a sentence that stand in backticks as code. */
function withCode(sentence = ""): ReactNode {
  const parts = sentence.split("`");
  return parts.map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      <code translate="no" key={parts.slice(0, at).join()}>
        {part}
      </code>
    ),
  );
}

function titleWithout(rules: CheckedRules): string {
  return rules.some(({ isChecked }) => isChecked) ? text.noFinding : text.noRule;
}

function Proof(props: { proof: readonly MessageEvidence[]; at: Instant; nameOf: NameOfNode }) {
  const actions = useActions();
  return (
    <ol className="proofs" aria-label={text.proof}>
      {props.proof.map((evidence, index) => {
        const [head, fields] = evidenceWords(evidence, props.nameOf);
        return (
          // oxlint-disable-next-line react/no-array-index-key -- several can have one instant
          <li key={index} className={evidence.at === props.at ? "here" : ""}>
            <Button className="" onClick={() => actions.seek(evidence.at)}>
              <b>{head}</b> <span className="muted">{text.time(evidence.at, 3)}</span>{" "}
              <code translate="no">{fields}</code>
            </Button>
          </li>
        );
      })}
    </ol>
  );
}

/** Returns a heading for one line of a proof, and its fields as `raftglass check` prints them. */
function evidenceWords(evidence: MessageEvidence, nameOf: NameOfNode): readonly [string, string] {
  const { message } = evidence;
  if (!("type" in message)) {
    const fields = evidenceText(evidence, () => "").slice(": ".length);
    return [text.reports(nameOf(message.uuid)), fields];
  }

  const { source, target, details } = message;
  const fields = evidenceText({ ...evidence, message: { ...message, source: "", target: "" } });
  const mark = testMarkOf(message);
  if (mark?.type === "applied") return [text.applies(nameOf(mark.node)), fields];
  if (source === "") return [text.testSays, fields];

  return [`${nameOf(source)} → ${nameOf(target)} ${paperNameOf(details)}`, fields];
}

function Coverage({ rules }: { rules: CheckedRules }) {
  const [isListed, setListed] = useState(false);
  const checked = rules.filter(({ isChecked }) => isChecked);
  const others = rules.filter(({ isChecked }) => !isChecked);

  return (
    <div className="coverage verdict-small">
      <p>
        <b>{text.checked}</b> {text.share(checked.length, rules.length)}
      </p>
      <p>
        {others.length > 0 && (
          <>
            <b>{text.notChecked}</b> {text.some(others.map(({ name }) => name))}{" "}
            {withCode(others[0]?.missing)}{" "}
          </>
        )}
        <Button className="as-link" onClick={() => setListed(true)}>
          {text.allRules}
        </Button>
      </p>
      {isListed && (
        <Dialog title={text.allRules} onClose={() => setListed(false)}>
          <div className="all-rules">
            <RuleList title={text.notChecked} rules={others} />
            <RuleList title={text.checked} rules={checked} />
          </div>
        </Dialog>
      )}
    </div>
  );
}

function RuleList({ title, rules }: { title: string; rules: CheckedRules }) {
  if (rules.length === 0) return null;
  return (
    <>
      <h3>{title}</h3>
      <ul>
        {rules.map(({ name, missing }) => (
          <li key={name}>
            {name}
            {missing !== undefined && <span className="muted">: {withCode(missing)}</span>}
          </li>
        ))}
      </ul>
    </>
  );
}
