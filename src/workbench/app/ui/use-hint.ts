/** A hint that is shown until the viewer has followed it once, in this visit or an earlier one. */
import { useCallback, useState } from "react";
import { readStored, writeStored } from "../browser/index.ts";

export function useHint(name: "keys"): readonly [isNeeded: boolean, follow: () => void] {
  const [isNeeded, setNeeded] = useState(() => readStored(`hint.${name}`) !== "followed");
  const follow = useCallback((): void => {
    writeStored(`hint.${name}`, "followed");
    setNeeded(false);
  }, [name]);
  return [isNeeded, follow];
}
