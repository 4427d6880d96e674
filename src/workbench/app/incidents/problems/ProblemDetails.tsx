/** What to check next, and the lines that show a problem. All of it is the source's own text. */
import { Fragment, useState } from "react";
import { displayText } from "#viewer/core/base/index.ts";
import { safeStep } from "#workbench/core/problems/index.ts";
import type { Problem, ReportedProblem } from "#viewer/core/protocol/index.ts";
import { CopyButton } from "../../ui/CopyButton.tsx";
import { CardText } from "../CardText.tsx";
import { Button, Icon } from "../../ui/controls/index.ts";
import { Quotes, quotedIn } from "./Quotes.tsx";
import { problemsText as text } from "./problems.text.ts";
import "./problem-details.css";

const STEPS_LIMIT = 12;
/** A word of a command that is longer than this may be broken across lines. */
const LONG_WORD = 24;
const TEXT_LENGTH = 600;

export function ProblemDetails(props: {
  /** The problems, in the order in which they should be checked. */
  problems: readonly ReportedProblem[];
  /** The problem whose sentence is already on the card, and so is not repeated. */
  told?: Problem | undefined;
  /**
   * Whether the quoted lines are hidden, along with the further steps, until the viewer unfolds.
   */
  isFolded?: boolean;
  /**
   * Whether the status covers many Raft groups. The first problem's sentence is then shown without
   * unfolding, because it says what happened to the groups.
   */
  isOfGroups?: boolean;
}) {
  const { problems, told, isFolded = false, isOfGroups = false } = props;
  const [isOpen, setOpen] = useState(false);
  const steps = problems.slice(0, STEPS_LIMIT);
  const more = steps.length - 1;
  const quotes = quotedIn(problems);

  // Problems that have ended need no checks, only their quotes. A problem that ended only because
  // its stream was cut off may still be going on.
  if (problems.every(({ until, cutOff }) => until !== undefined && cutOff !== true)) {
    return <div className="problem-details">{quotes.length > 0 && <Quotes quotes={quotes} />}</div>;
  }

  const quoted = quotes[0] && (quotes[0].file === undefined ? "API fields" : "log lines");
  const toggle = { "aria-expanded": isOpen, onClick: () => setOpen(!isOpen) };

  return (
    <div className="problem-details">
      <div className="card-part">
        <h4>{text.check}</h4>
        {more === 0 && !isFolded && steps[0] !== undefined && <Guide problem={steps[0]} />}
        {more > 0 && !isFolded && (
          <Button className="link" {...toggle}>
            {isOpen ? text.fewerSteps : text.moreSteps(more)}
          </Button>
        )}
      </div>
      <ol className="checks">
        {steps.slice(0, isOpen ? undefined : 1).map((problem) => (
          <Check
            key={problem.id}
            problem={problem}
            hasLink={isOpen || (isFolded && more === 0 && quoted === undefined)}
            hasSentence={(isOpen || isOfGroups) && problem !== told}
          />
        ))}
      </ol>
      {(isOpen || !isFolded) && quotes.length > 0 && <Quotes quotes={quotes} />}
      {isFolded && (more > 0 || quoted !== undefined) && (
        <Button className="link unfold" {...toggle}>
          <Icon name="down" />
          {text.unfold(more, quoted)}
        </Button>
      )}
    </div>
  );
}

function Check(props: { problem: Problem; hasSentence: boolean; hasLink: boolean }) {
  const { check, command } = safeStep(props.problem.next, props.problem.confidence);
  return (
    <li>
      {props.hasSentence && (
        <p className="check-why">
          <CardText text={displayText(props.problem.sentence, TEXT_LENGTH)} />
        </p>
      )}
      <p>
        <CardText text={displayText(check, TEXT_LENGTH)} />
      </p>
      {command !== undefined && (
        <div className="check-command">
          <code translate="no">
            {/* One span a word, so that no line breaks after the dashes of an option. */}
            {[...command.matchAll(/\S+/g)].map(({ 0: word, index }) => (
              <Fragment key={index}>
                {index > 0 && " "}
                <span className={word.length > LONG_WORD ? "long-word" : undefined}>{word}</span>
              </Fragment>
            ))}
          </code>
          <CopyButton label={text.copy} text={() => command} small />
        </div>
      )}
      {props.hasLink && <Guide problem={props.problem} />}
    </li>
  );
}

/**
 * A link to a guide for the problem. It names its host, because the URL may come from a recording,
 * which anybody can write.
 */
function Guide({ problem }: { problem: Problem }) {
  const { url } = safeStep(problem.next, problem.confidence);
  if (url === undefined) return null;
  return (
    <a className="link small" href={url} title={url} target="_blank" rel="noreferrer noopener">
      {text.guide(url.split("/")[2] ?? "")}
    </a>
  );
}
