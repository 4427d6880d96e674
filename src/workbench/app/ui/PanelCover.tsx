/** Shows something in the side panel's place until it is closed, such as a full legend. */
import { type ReactNode, useEffect, useEffectEvent, useRef } from "react";
import { createPortal } from "react-dom";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { IconButton } from "./controls/index.ts";
import { usePage } from "./page/index.ts";

export function PanelCover(props: {
  id: string;
  title: string;
  closeLabel: string;
  onClose: () => void;
  children: ReactNode;
}) {
  const { store } = usePage();
  const section = useRef<HTMLElement>(null);
  const close = useEffectEvent(props.onClose);

  useEffect(() => {
    moveFocus(section.current?.querySelector("button"));
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== "Escape" || document.querySelector("dialog[open],[role=menu]")) return;
      event.stopImmediatePropagation();
      close();
    };

    // Listen in the capture phase, so that Esc only closes this cover. Other listeners would also
    // clear the selection or leave slow motion.
    window.addEventListener("keydown", onKey, { capture: true });
    const unsubscribe = store.subscribe((now, before) => {
      const wantsPanel =
        now.isSharing !== before.isSharing ||
        now.tab !== before.tab ||
        now.incidentAt !== before.incidentAt ||
        now.cardId !== before.cardId;
      if (wantsPanel || now.slowMotion?.replay !== before.slowMotion?.replay) close();
    });

    return () => {
      window.removeEventListener("keydown", onKey, { capture: true });
      unsubscribe();
    };
  }, [store]);

  return createPortal(
    <section ref={section} id={props.id} className="panel panel-cover" aria-label={props.title}>
      <div className="panel-head line">
        <h2>{props.title}</h2>
        <IconButton icon="close" label={props.closeLabel} onClick={props.onClose} />
      </div>
      <div className="pane" role="group" aria-label={props.title} tabIndex={0}>
        {props.children}
      </div>
    </section>,
    document.querySelector(".workbench") ?? document.body,
  );
}
