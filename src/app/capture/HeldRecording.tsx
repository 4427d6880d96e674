/**
 * A dialog that offers to save the last recording again. On a plain http page the browser may have
 * blocked the download, so the page keeps a copy until the viewer deletes it.
 */
import { useState } from "react";
import { createPortal } from "react-dom";
import { formatBytes } from "../store/format.text.ts";
import { Dialog } from "../ui/Dialog.tsx";
import { Button } from "../ui/controls/index.ts";
import { download } from "./file-output.ts";
import { useCapture } from "./LastSession.tsx";

const text = {
  button: "Recording…",
  hint: "The page still has your last recording",
  title: "Check your downloads",
  sent: (name: string, bytes: number) => `Your browser was given ${name}, ${formatBytes(bytes)}.`,
  why:
    "It may hold the file back, because this page came over plain http. If it asks, choose Keep. " +
    "The page keeps its own copy until you delete it or close the page.",
  again: "Save again",
  done: "Delete the page’s copy",
};

export function HeldRecording(props: { className: string; name: string; file: Blob }) {
  const { className, name, file } = props;
  const capture = useCapture();
  const [isOpen, setOpen] = useState(true);

  return (
    <>
      <Button className={className} title={text.hint} onClick={() => setOpen(true)}>
        {text.button}
      </Button>
      {/* A portal, so that the dialog doesn't inherit the toolbar's ban on wrapping text. */}
      {isOpen &&
        createPortal(
          <Dialog title={text.title} onClose={() => setOpen(false)}>
            <p>{text.sent(name, file.size)}</p>
            <p>{text.why}</p>
            <div className="buttons">
              <Button className="button primary" onClick={() => download(name, file)}>
                {text.again}
              </Button>
              <Button className="button" onClick={() => capture.dropLastRecording()}>
                {text.done}
              </Button>
            </div>
          </Dialog>,
          document.body,
        )}
    </>
  );
}
