/** Asks the page's own server which actions the demo allows, and sends it the chosen one. */
import { useCallback, useEffect, useRef, useState } from "react";
import type { DemoAction, DemoChoices } from "../../core/stream/protocol/index.ts";
import type { AppState } from "../store/index.ts";
import { usePage, useSampled } from "../ui/page/index.ts";
import { demoText } from "./demo.text.ts";

/**
 * The HTTP status for an action that became impossible just before the click. Such a response still
 * lists the possible actions.
 */
const CONFLICT = 409;

/**
 * A fingerprint of the nodes' live states; undefined while offline. When it changes, the possible
 * actions are fetched again. It reads the live cluster, so it also changes while the view is
 * paused.
 */
function liveStates({ session }: AppState): string | undefined {
  const observer = session?.journal.observer;
  if (observer?.status?.type !== "open") return undefined;
  return Array.from(observer.cluster.nodes.values(), (node) =>
    [node.role, node.isInactive, ...node.flags].join(),
  ).join();
}

/**
 * Returns the actions that are possible now (undefined while the demo can't be reached), and a
 * function that sends one. Called without an action, that function only refreshes the choices.
 */
export function useDemoChoices(
  path: string,
): readonly [DemoChoices | undefined, (action?: DemoAction) => void] {
  const { store } = usePage();
  const [choices, setChoices] = useState<DemoChoices>();
  const queue = useRef(Promise.resolve());
  const send = useCallback(
    (action?: DemoAction): void => {
      const complain = (sentence: string): void => action && store.getState().showError(sentence);
      const request = async (): Promise<void> => {
        const response = await fetch(path + (action ?? ""), { method: action ? "POST" : "GET" });
        if (response.ok || response.status === CONFLICT)
          setChoices((await response.json()) as DemoChoices);
        else complain(await response.text());
      };
      // Requests are sent one at a time, so that a write never overtakes the split before it.
      queue.current = queue.current.then(request).catch(() => complain(demoText.unreachable));
    },
    [path, store],
  );
  const states = useSampled(liveStates);
  useEffect(() => {
    if (states !== undefined) send();
  }, [states, send]);
  return [states === undefined ? undefined : choices, send];
}
