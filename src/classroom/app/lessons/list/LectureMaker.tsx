/** Chooses steps of lessons, and runs, for a lecture: a link that leads from one to the next. */
import { type ReactNode, useState } from "react";
import * as v from "valibot";
import { useStore } from "zustand";
import { instant } from "#viewer/core/base/index.ts";
import { LESSONS } from "#classroom/core/lessons/index.ts";
import { decodeRun, inMilliseconds } from "#classroom/core/simulation/index.ts";
import { createStoredValue } from "#workbench/app/browser/index.ts";
import { type LectureItem, addressOfLecture, runInLink } from "#workbench/app/browser/run-links.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { CopyButton } from "#workbench/app/ui/CopyButton.tsx";
import { usePage } from "#workbench/app/ui/page/index.ts";
import {
  LocalLinkWarning,
  SaveClassroom,
  UnfinishedWarning,
  studentsLink,
} from "../../class-share/index.ts";
import { lessonListText } from "../lessons.text.ts";
import { lessonNumber, titleOfRun } from "../lesson-plans.ts";

const { lecture: text } = lessonListText;

/**
 * The length above which a link gets a warning. A lecture's runs are in the query string, and by
 * default nginx and Apache refuse request lines of more than about 8 kB.
 */
const LONG_LINK = 8_000;

const ITEMS = v.array(v.union([v.string(), v.object({ run: v.string() })]));

/** The items of the lecture, in the order in which they were chosen. They last as long as the tab. */
const chosenItems = createStoredValue<readonly LectureItem[]>("lecture", {
  parse: (json) => v.parse(v.fallback(ITEMS, []), json),
});

const keyOf = (item: LectureItem): string => (typeof item === "string" ? item : item.run);

function toggle(item: LectureItem): void {
  chosenItems.update((chosen) => {
    const others = chosen.filter((other) => keyOf(other) !== keyOf(item));
    return others.length < chosen.length ? others : [...chosen, item];
  });
}

export function LectureMaker() {
  const chosen = useStore(chosenItems);

  const choiceOf = (item: LectureItem, title: string): ReactNode => {
    const at = chosen.map(keyOf).indexOf(keyOf(item)) + 1;
    return (
      <label key={keyOf(item)} className="line">
        <input type="checkbox" checked={at > 0} onChange={() => toggle(item)} />
        <span className="numeral">{at > 0 && at}</span>
        {title}
      </label>
    );
  };

  const address = addressOfLecture(window.location.href, chosen);
  return (
    <section className="lecture-maker" aria-label={text.make}>
      <p>{text.hint}</p>
      <div className="lecture-lessons">
        <LectureRuns choiceOf={choiceOf} />
        {LESSONS.map(({ id, title, steps }) => (
          <fieldset key={id} className="lesson-box">
            <legend>{`${lessonNumber(id)}. ${title}`}</legend>
            {steps.map((step) => choiceOf(`${id}/${step.id}`, step.title))}
          </fieldset>
        ))}
      </div>
      <footer className="row">
        <span role="status">{text.chosen(chosen.length)}</span>
        {address.length > LONG_LINK && <span role="alert">{text.isLong(address.length)}</span>}
        {chosen.length > 0 && (
          <>
            <CopyButton label={text.copy} text={() => studentsLink(address)} />
            <SaveClassroom link={() => address} />
            <a className="button primary" href={address}>
              {text.start}
            </a>
            <Button className="button quiet" onClick={() => chosenItems.update(() => [])}>
              {text.clear}
            </Button>
            <LocalLinkWarning />
          </>
        )}
      </footer>
    </section>
  );
}

interface OfferedRun {
  readonly item: Exclude<LectureItem, string>;
  readonly title: string;
}

function offer(runText: string): OfferedRun | string {
  const run = decodeRun(runText);
  if (!run.ok) return run.error;
  const { setup, until, actions, captions } = run.value;
  const title = captions
    ? text.runs.lesson(titleOfRun(runText) ?? "", captions.length)
    : text.runs.run(setup.voters, instant(inMilliseconds(until)), actions.length);
  return { item: { run: runText }, title };
}

/** The runs for a lecture: the open one, the chosen ones, and those whose links are pasted. */
function LectureRuns(props: { choiceOf: (item: LectureItem, title: string) => ReactNode }) {
  const { store } = usePage();
  const [runs, setRuns] = useState<readonly OfferedRun[]>(() => {
    const chosen = chosenItems.read().flatMap((item) => (typeof item === "string" ? [] : item.run));
    const texts = new Set([store.getState().simulation?.runText ?? "", ...chosen]);
    return [...texts].map(offer).filter((offered) => typeof offered !== "string");
  });

  const [refusal, setRefusal] = useState("");
  const add = (form: FormData): void => {
    const link = form.get("link");
    const runText = typeof link === "string" ? runInLink(link) : undefined;
    if (runText === undefined) return setRefusal(link === "" ? "" : text.runs.noRun);
    const offered = offer(runText);
    if (typeof offered === "string") return setRefusal(offered);
    setRefusal("");
    if (runs.some(({ item }) => item.run === offered.item.run)) return;
    setRuns([...runs, offered]);
    toggle(offered.item);
  };

  return (
    <fieldset className="lesson-box">
      <legend>{text.runs.title}</legend>
      {runs.map(({ item, title }) => props.choiceOf(item, title))}
      <UnfinishedWarning />
      <form className="lecture-link" action={add}>
        <input name="link" type="text" aria-label={text.runs.link} placeholder={text.runs.link} />
        <Button type="submit">{text.runs.add}</Button>
      </form>
      {refusal !== "" && <p role="alert">{refusal}</p>}
    </fieldset>
  );
}
