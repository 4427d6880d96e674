/** The editor of a caption and its question. What is typed goes into the run at once. */
import { type ChangeEvent, type KeyboardEvent, useState } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import {
  CAPTION_LIMITS,
  type Microseconds,
  captionLine,
} from "#classroom/core/simulation/index.ts";
import { addressOfRun } from "#workbench/app/browser/run-links.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { usePage, useAppStore } from "#workbench/app/ui/page/index.ts";
import type { AppStore } from "#workbench/app/store/index.ts";
import { controlsOf, simulationOf } from "../../simulation-view.ts";
import { instantOf } from "../../simulation/index.ts";
import { closeSide } from "../playground-state.ts";
import { type Draft, draftOf, questionOf, withDraft } from "./caption-draft.ts";
import { keepRemoved, watchEmptying } from "./caption-loss.ts";
import { lessonTitleOf, useCaptionState, markAnswered } from "./caption-state.ts";
import { stepText } from "./caption-stops.ts";
import { captionText as text } from "../../captions.text.ts";
import { EmbedButton, keepUnfinished, unfinishedAt } from "../../class-share/index.ts";

export function CaptionEditor() {
  const at = useCaptionState(({ editedAt }) => editedAt);
  return <CaptionForm key={at} at={at} />;
}

function CaptionForm({ at }: { at: Microseconds }) {
  const { store } = usePage();
  const script = () => simulationOf(store.getState())?.script;
  const runText = useAppStore(({ simulation }) => simulation?.runText);
  const [opened] = useState(() => script()?.captions.find((caption) => caption.at === at));
  const [draft, setDraft] = useState((): Draft => ({
    ...draftOf(opened),
    ...unfinishedAt(runText, at),
  }));
  const [refusal, setRefusal] = useState<string | undefined>(undefined);
  const [followEdit] = useState(() => watchEmptying(store, opened));

  const change = (changes: Partial<Draft>): void => {
    const changed = { ...draft, ...changes };
    const captions = withDraft(script()?.captions ?? [], at, changed);
    if (captions.length > CAPTION_LIMITS.captions) return setRefusal(text.tooMany);
    setRefusal(undefined);
    setDraft(changed);
    const { text: _, ...question } = changed;
    keepUnfinished(runText, at, questionOf(changed).ok ? undefined : question);
    followEdit(captions.find((caption) => caption.at === at));
    controlsOf(store.getState().session)?.setCaptions(captions);
  };

  const finish = (): void => {
    const question = questionOf(draft);
    if (!question.ok) return setRefusal(question.error);
    // Mark the question as answered for its author, since an open question hides the action
    // buttons.
    markAnswered({ at, lastActionAt: script()?.lastActionAt });
    closeSide();
  };

  const stepLink = (): string | undefined => {
    const hasEarlier = script()?.captions.some((each) => each.at === at && each.question);
    if (!questionOf(draft).ok) setRefusal(text.notShared(at, hasEarlier));
    return runText && addressOfRun(stepText(runText, at));
  };

  const onKeyDown = (event: KeyboardEvent): void => {
    if ((event.key !== "Enter" && event.key !== "Escape") || event.nativeEvent.isComposing) return;
    event.preventDefault();
    event.stopPropagation();
    finish();
  };

  const field = (name: "text" | "question" | "because", maxLength: number) => ({
    className: "field",
    rows: 2,
    maxLength,
    value: draft[name],
    onKeyDown,
    onChange: ({ target }: ChangeEvent<HTMLTextAreaElement>) => change({ [name]: target.value }),
  });

  return (
    <section className="caption-editor" aria-label={text.edit}>
      <label>
        {text.caption(at)}
        <textarea ref={focus} {...field("text", CAPTION_LIMITS.text)} />
      </label>
      <Button className="caption-remove" onClick={() => remove(store, at)}>
        {text.remove}
      </Button>
      <label>
        {text.question} <span className="muted">{text.optional}</span>
        <textarea {...field("question", CAPTION_LIMITS.question)} />
      </label>
      <AnswerFields draft={draft} change={change} onKeyDown={onKeyDown} />
      <label>
        {text.reason}
        <textarea {...field("because", CAPTION_LIMITS.reason)} />
      </label>
      <TitleField onKeyDown={onKeyDown} />
      {(refusal !== undefined || runText === undefined) && (
        <p role="alert">{refusal ?? text.tooLong}</p>
      )}
      <footer className="buttons">
        <EmbedButton link={stepLink} />
        <Button className="button primary" onClick={finish}>
          {text.done}
        </Button>
      </footer>
    </section>
  );
}

function TitleField({ onKeyDown }: { onKeyDown: (event: KeyboardEvent) => void }) {
  const { store } = usePage();
  const [initialTitle] = useState(useAppStore(lessonTitleOf));

  return (
    <label className="caption-title line">
      {text.title}
      <input
        type="text"
        className="field"
        maxLength={CAPTION_LIMITS.title}
        defaultValue={initialTitle}
        onChange={({ target }) =>
          controlsOf(store.getState().session)?.setTitle(captionLine(target.value))
        }
        onKeyDown={onKeyDown}
      />
    </label>
  );
}

function remove(store: AppStore, at: Microseconds): void {
  const all = () => simulationOf(store.getState())?.script.captions ?? [];
  // Close the editor only once the caption is gone, because closing saves the run in a lecture's
  // address.
  const stop = store.subscribe(() => {
    if (all().some((caption) => caption.at === at)) return;
    stop();
    closeSide();
  });

  keepRemoved(store, at);
  keepUnfinished(store.getState().simulation?.runText, at);
  controlsOf(store.getState().session)?.setCaptions(withDraft(all(), at, draftOf()));
  store.getState().removeMarker(instantOf(at));
}

/** The fields for a question's answers. An empty field follows the last answer, up to the limit. */
function AnswerFields(props: {
  draft: Draft;
  change: (changes: Partial<Draft>) => void;
  onKeyDown: (event: KeyboardEvent) => void;
}) {
  const { draft, change, onKeyDown } = props;
  const count = Math.max(2, draft.choices.findLastIndex((choice) => choice !== "") + 2);

  return (
    <fieldset>
      <legend>
        {text.answers} <span className="muted">{text.markRight}</span>
      </legend>
      {[...draft.choices.keys()].slice(0, count).map((place) => (
        <div key={place} className="line">
          <input
            type="radio"
            name="right-answer"
            aria-label={text.isRight(place + 1)}
            checked={draft.answer === place}
            onChange={() => change({ answer: place })}
            onKeyDown={onKeyDown}
          />
          <input
            type="text"
            className="field"
            aria-label={text.answer(place + 1)}
            maxLength={CAPTION_LIMITS.answer}
            value={draft.choices[place]}
            onChange={({ target }) => change({ choices: draft.choices.with(place, target.value) })}
            onKeyDown={onKeyDown}
          />
        </div>
      ))}
    </fieldset>
  );
}

function focus(field: HTMLElement | null): void {
  moveFocus(field);
}
