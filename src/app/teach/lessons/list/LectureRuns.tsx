/** The runs for a lecture: the one that is open, and those whose links are pasted. */
import { useState } from "react";
import { type Run, decodeRun, inMilliseconds } from "../../../../core/teach/simulation/index.ts";
import { instant } from "../../../../core/base/index.ts";
import { type LectureItem, runInLink } from "../../../browser/index.ts";
import { lessonListText } from "../../lesson-list.text.ts";
import { usePage } from "../../../parts/page/index.ts";
import { Button } from "../../../parts/controls/index.ts";

const { runs: text } = lessonListText.lecture;

interface OfferedRun {
  readonly item: Exclude<LectureItem, string>;
  readonly run: Run;
}

function offer(runText: string): OfferedRun | string {
  const run = decodeRun(runText);
  return run.ok ? { item: { run: runText }, run: run.value } : run.error;
}

export function LectureRuns(props: {
  /** From 1 on; 0 for one that is not chosen. */
  placeOf: (item: LectureItem) => number;
  onToggle: (item: LectureItem) => void;
}) {
  const { view } = usePage();
  const [runs, setRuns] = useState<readonly OfferedRun[]>(() => {
    const open = offer(view.getState().simulation?.runText ?? "");
    return typeof open === "string" ? [] : [open];
  });
  const [refusal, setRefusal] = useState("");
  const add = (form: FormData): void => {
    const link = form.get("link");
    const offered = offer((typeof link === "string" ? runInLink(link) : undefined) ?? "");
    if (typeof offered === "string") return setRefusal(link === "" ? "" : text.noRun);
    setRefusal("");
    if (runs.some(({ item }) => item.run === offered.item.run)) return;
    setRuns([...runs, offered]);
    props.onToggle(offered.item);
  };
  return (
    <fieldset>
      <legend>{text.title}</legend>
      {runs.map(({ item, run }) => {
        const at = props.placeOf(item);
        const seconds = instant(inMilliseconds(run.until));
        return (
          <label key={item.run}>
            <input type="checkbox" checked={at > 0} onChange={() => props.onToggle(item)} />
            <span className="lecture-place">{at > 0 && at}</span>
            {text.run(run.setup.voters, seconds, run.actions.length)}
          </label>
        );
      })}
      <form className="lecture-link" action={add}>
        <input name="link" type="text" aria-label={text.link} placeholder={text.link} />
        <Button type="submit">{text.add}</Button>
      </form>
      {refusal !== "" && <p role="alert">{refusal}</p>}
    </fieldset>
  );
}
