/** Blanks the projector. It is a modal dialog, so that no key acts on what can't be seen. */
import { useRef } from "react";
import { showModal } from "#viewer/app/input/focus.ts";
import { actionOf } from "#viewer/app/input/key-table.ts";
import { CLICKER_KEYS } from "../keys/keys.ts";
import { Button } from "../ui/controls/index.ts";
import { useStepKeys } from "../ui/page/index.ts";
import { clickerText as text } from "./clicker.text.ts";

export function BlankScreen() {
  const dialog = useRef<HTMLDialogElement>(null);
  const close = (): void => dialog.current?.close();
  useStepKeys(CLICKER_KEYS, { blank: () => showModal(dialog.current) });

  return (
    <dialog ref={dialog} aria-label={text.blank}>
      <Button
        className="blank-screen"
        aria-label={text.show}
        onClick={close}
        onKeyDown={(event) => actionOf(CLICKER_KEYS, event) === "blank" && close()}
      />
    </dialog>
  );
}
