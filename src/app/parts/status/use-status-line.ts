/** The header's sentence about the instant in view. Renders only when that changes. */
import { useCallback } from "react";
import { type StatusLine, type View, connectionOf, statusLineOf } from "../../store/index.ts";
import type { Instant } from "../../../core/base/index.ts";
import { useSampled } from "../page/index.ts";
import { withShortNames } from "../controls/index.ts";
import { useFailure } from "./use-failure.ts";

export function useStatusLine(): StatusLine {
  const failure = useFailure();
  const read = useCallback(
    (view: View, now: Instant) =>
      statusLineOf(
        { ...view, cluster: withShortNames(view.cluster) },
        now,
        failure ?? connectionOf(view, now),
      ),
    [failure],
  );
  return useSampled(read, isSameLine);
}

function isSameLine(a: StatusLine, b: StatusLine): boolean {
  const keys = Object.keys(a) as readonly (keyof StatusLine)[];
  return keys.every((key) => a[key] === b[key]);
}
