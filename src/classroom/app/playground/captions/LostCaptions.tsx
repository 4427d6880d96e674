/** A notice that appears whenever captions are removed from the run, with a button to undo that. */
import { useStore } from "zustand";
import { IconButton } from "#workbench/app/ui/controls/index.ts";
import { usePage } from "#workbench/app/ui/page/index.ts";
import { OneTimeButton } from "#workbench/app/timeline/transport/Forks.tsx";
import { LeftLessonOffer } from "./LeftLessons.tsx";
import { UnfinishedQuestion } from "./UnfinishedQuestion.tsx";
import { captionLossesOf, dismissLoss } from "./caption-loss.ts";
import { usePlayground } from "../playground-state.ts";
import { undo } from "../undo.ts";
import { captionText as text } from "../../captions.text.ts";
import "./lost-captions.css";

export function LostCaptions() {
  const { store } = usePage();
  const loss = useStore(captionLossesOf(store)).at(-1);
  const isEditing = usePlayground(({ side }) => side === "caption");
  // The line has room for only one notice.
  if (loss === undefined || loss.isDismissed === true || isEditing) {
    return <UnfinishedQuestion otherwise={<LeftLessonOffer />} />;
  }

  return (
    <div className="lost-captions">
      <span role="alert">{text.lost(loss.count)}</span>
      <OneTimeButton onClick={() => undo(store)}>{text.undo}</OneTimeButton>
      <IconButton icon="close" label={text.dismiss} onClick={() => dismissLoss(store)} />
    </div>
  );
}
