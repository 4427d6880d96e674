/** Tells what became of the writes to a real cluster, whose results come some time after the click. */
import { useEffect, useRef } from "react";
import type { DemoWrite } from "../../core/stream/protocol/index.ts";
import { useActions } from "../ui/page/index.ts";

const ASK_AGAIN_MS = 250;
/** A result stays for so long before a write that still waits takes its place again. */
const RESULT_MS = 4_000;

/** `refresh` asks the server for the writes again. */
export function useWriteResults(
  writes: readonly DemoWrite[] | undefined,
  refresh: () => void,
): void {
  const actions = useActions();
  /** The writes at the last answer. The results in the first answer are from before this page. */
  const known = useRef<readonly DemoWrite[]>(undefined);
  const resultAt = useRef(-Infinity);
  useEffect(() => {
    if (writes === undefined) return undefined;
    const before = known.current ?? writes;
    known.current = writes;
    const wasPending = (id: number): boolean | undefined =>
      before.find((write) => write.id === id)?.isPending;
    const results = writes.filter(({ id, isPending }) => !isPending && wasPending(id) !== false);
    const pending = writes.findLast(({ isPending }) => isPending);
    if (results.length > 0) {
      resultAt.current = performance.now();
      actions.showNotice(results.map(({ sentence }) => sentence).join(" "));
    } else if (pending && wasPending(pending.id) === undefined) {
      // Most writes are confirmed by the next answer, so this one is not mentioned yet.
      resultAt.current = -Infinity;
    } else if (pending && performance.now() - resultAt.current > RESULT_MS)
      actions.showNotice(pending.sentence);
    if (pending === undefined) return undefined;
    const timer = setTimeout(refresh, ASK_AGAIN_MS);
    return () => clearTimeout(timer);
  }, [writes, refresh, actions]);
}
