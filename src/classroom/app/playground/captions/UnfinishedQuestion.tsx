/** Says that a question is unfinished, with a button that opens it in the editor. */
import { type ReactNode, useState } from "react";
import { Button, IconButton } from "#workbench/app/ui/controls/index.ts";
import { usePage } from "#workbench/app/ui/page/index.ts";
import type { Microseconds } from "#classroom/core/simulation/index.ts";
import { usePlayground } from "../playground-state.ts";
import { captionControls } from "./caption-controls.ts";
import { captionText as text } from "../../captions.text.ts";
import { useFirstUnfinished } from "../../class-share/index.ts";
import "./lost-captions.css";

/** `otherwise` is shown while there is nothing to say. */
export function UnfinishedQuestion({ otherwise }: { otherwise: ReactNode }) {
  const { editAt } = captionControls(usePage());
  const at = useFirstUnfinished();
  const isEditing = usePlayground(({ side }) => side === "caption");
  const [dismissed, setDismissed] = useState<Microseconds | undefined>(undefined);
  if (isEditing && dismissed !== undefined) setDismissed(undefined);
  if (at === undefined || at === dismissed || isEditing) return otherwise;

  return (
    <div className="lost-captions">
      <span role="alert">{text.unfinished}</span>
      <Button className="button" onClick={() => editAt(at)}>
        {text.finish}
      </Button>
      <IconButton icon="close" label={text.dismiss} onClick={() => setDismissed(at)} />
    </div>
  );
}
