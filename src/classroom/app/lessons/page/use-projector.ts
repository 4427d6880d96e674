/** The classroom's projector view. It can be blanked, and it hides the pointer when idle. */
import { useEffect, useState } from "react";
import { toggleProjector, useProjectedScreen } from "#workbench/app/ui/projector.ts";

const POINTER_MS = 2_000;

export type ProjectorView = ReturnType<typeof useProjector>;

export function useProjector() {
  const isOn = useProjectedScreen();
  const [isBlank, setBlank] = useState(false);
  useEffect(() => (isOn ? hideIdlePointer() : undefined), [isOn]);

  return {
    isOn,
    isBlank: isOn && isBlank,
    className: isOn ? `projected${isBlank ? " blank" : ""}` : "",
    toggle: () => {
      toggleProjector();
      setBlank(false);
    },
    blank: () => setBlank(!isBlank),
  };
}

function hideIdlePointer(): () => void {
  const { classList } = document.documentElement;
  const hide = (): void => classList.add("no-pointer");
  let timer = setTimeout(hide, POINTER_MS);

  const onMove = (): void => {
    clearTimeout(timer);
    classList.remove("no-pointer");
    timer = setTimeout(hide, POINTER_MS);
  };

  document.addEventListener("pointermove", onMove);
  return () => {
    clearTimeout(timer);
    document.removeEventListener("pointermove", onMove);
    classList.remove("no-pointer");
  };
}
