/** Shows the results of the demo's writes to a real cluster, and polls while one is pending. */
import { useEffect, useState } from "react";
import type { DemoWrite } from "../../core/stream/protocol/index.ts";
import { useAppStore } from "../ui/page/index.ts";
import { demoText as text } from "./demo.text.ts";
import { NO_WRITES, followWrites, writesToShow } from "./followed-writes.ts";

const ASK_AGAIN_MS = 250;

export function WriteResults(props: {
  /** The writes that the server last listed; undefined while the demo can't be reached. */
  writes: readonly DemoWrite[] | undefined;
  /** Asks the server for the writes again. */
  refresh: () => void;
}) {
  const { writes, refresh } = props;
  const [followed, setFollowed] = useState(NO_WRITES);
  if (writes !== undefined && writes !== followed.writes)
    setFollowed(followWrites(followed, writes));
  useEffect(() => {
    if (writes?.some(({ isPending }) => isPending) !== true) return undefined;
    const timer = setTimeout(refresh, ASK_AGAIN_MS);
    return () => clearTimeout(timer);
  }, [writes, refresh]);
  // The results are those of the present, and may not have happened at the instant in view.
  const showsPast = useAppStore((state) => state.session?.playhead !== undefined);
  const told = writes === undefined || showsPast ? [] : writesToShow(followed);
  return (
    <p className="demo-results" role="status">
      {told.length === 0 && text.real}
      {told.map((write) => (
        <span key={write.id} className={classOf(write)}>
          {`${write.sentence} `}
        </span>
      ))}
    </p>
  );
}

function classOf({ isPending, isCommitted }: DemoWrite): string | undefined {
  if (isPending) return "is-pending";
  return isCommitted ? "is-committed" : undefined;
}
