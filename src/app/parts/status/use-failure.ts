/**
 * While the page tries again, the reason why the last attempt failed: it stays in view, for an
 * attempt can take ten seconds, and the pause between two of them less than one.
 */
import { useState } from "react";
import type { Connection, Session } from "../../store/index.ts";
import { useConnection, useView } from "../page/index.ts";

/** Undefined unless the page tries again. */
export function useFailure(): Connection | undefined {
  const connection = useConnection();
  const source = useView(({ session }) => session);
  const isOpen = useView(({ status }) => status?.type === "open");
  const [failure, setFailure] = useState<{ source: Session | undefined; connection: Connection }>();
  const isClosed = connection.countdownMs !== undefined;
  const isSame = failure?.source === source && failure?.connection.sentence === connection.sentence;
  if (isClosed && !isSame) setFailure({ source, connection });
  // Once it is connected it waits for the first message, and tries no more.
  const isOver = isOpen || (connection.state !== "connecting" && !isClosed);
  if (isOver && failure !== undefined) setFailure(undefined);
  const isOld = isOver || connection.state !== "connecting" || failure?.source !== source;
  return isOld ? undefined : failure?.connection;
}
