/** The instant that an image shows: the one in view, if it is in the stretch, else its end. */
import { useMemo } from "react";
import type { View } from "../../store/index.ts";
import { viewAt } from "../../time/index.ts";
import { usePage } from "../shared/page/index.ts";
import type { SharedStretch } from "./use-stretch.ts";

export function usePictured({ stretch, goesOn }: SharedStretch): () => View {
  const { view } = usePage();
  const { from, to } = stretch;
  return useMemo(() => {
    let past: View | undefined;
    return () => {
      const state = view.getState();
      const at = state.session?.playheadTime() ?? to;
      if (goesOn || (from <= at && at <= to)) return state;
      return (past ??= viewAt(state, to));
    };
  }, [view, from, to, goesOn]);
}
