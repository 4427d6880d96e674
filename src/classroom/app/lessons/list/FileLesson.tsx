/** In a saved classroom file, the button that opens the teacher's lesson or lecture that it holds. */
import {
  readAddress,
  readMetaTag,
  showAddress,
  withParameters,
  withSavedPlace,
} from "#workbench/app/browser/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { useActions } from "#workbench/app/ui/page/index.ts";
import { titleOfRun } from "../lesson-plans.ts";
import { lessonListText } from "../lessons.text.ts";

const text = lessonListText.ofFile;

export function FileLesson({ onChosen }: { onChosen: () => void }) {
  const actions = useActions();
  const place = readMetaTag("raftglass-classroom");
  if (place === undefined) return null;

  const page = window.location.href.replace(/#.*/, "");
  const bare = withParameters(page, { lecture: undefined, run: undefined, rules: undefined });
  const address = withSavedPlace(bare, place);
  const { lecture, run } = readAddress(address);
  const [first] = lecture;
  // A built-in step or an exercise is in the list already.
  if (first === undefined && run === undefined) return null;

  const open = (): void => {
    onChosen();
    showAddress(address);
    actions.setLesson(first);
    if (first === undefined && run !== undefined) void actions.openRun(run);
  };

  return (
    <div>
      <Button className="lesson-box lesson-start" onClick={open}>
        <b>{first === undefined ? (titleOfRun(run) ?? text.untitled) : text.lecture}</b>{" "}
        <span>{text.text}</span>
      </Button>
    </div>
  );
}
