/** Asks the page's own server which actions the demo allows, and sends it the chosen one. */
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from "react";
import { START } from "#viewer/core/base/index.ts";
import type { DemoChoices, DemoCommand } from "#viewer/core/protocol/index.ts";
import { fetchFromServer } from "../sources/index.ts";
import type { AppState, DemoRemote } from "../store/index.ts";
import { useAppStore, usePage, useSampled } from "../ui/page/index.ts";
import { useWaitsForClicker } from "../ui/projector.ts";
import { demoText } from "./demo.text.ts";

/**
 * The HTTP status for an impossible action. Such a response says why, and still lists the possible
 * actions.
 */
const CONFLICT = 409;

/**
 * A fingerprint of the nodes' live states; undefined while offline. When it changes, the possible
 * actions are fetched again. It reads the live cluster, so it also changes while the view is
 * paused.
 */
function liveStates({ session }: AppState): string | undefined {
  const streamState = session?.journal.streamState;
  if (streamState?.status?.type !== "open") return undefined;
  return Array.from(streamState.cluster.nodes.values(), (node) =>
    [node.role, node.isInactive, ...node.flags].join(),
  ).join();
}

function routeOf({ action, ...aim }: DemoCommand): string {
  const query = new URLSearchParams(
    Object.entries(aim).map(([name, value]) => [name, String(value)]),
  ).toString();
  return query === "" ? action : `${action}?${query}`;
}

/** Returns the demo's choices, and keeps them in the store. Undefined while it can't be reached. */
export function useDemoRemote(path: string): DemoRemote | undefined {
  const { store, actions } = usePage();
  const [choices, setChoices] = useState<DemoChoices>();
  const [lastPress, setLastPress] = useState<DemoRemote["lastPress"]>();
  const queue = useRef(Promise.resolve());

  // Without a command, this only refreshes the choices.
  const send = useCallback(
    (command?: DemoCommand): void => {
      const isPress = command !== undefined && command.action !== "end-script";
      const complain = (sentence: string): void => command && store.getState().showError(sentence);
      const request = async (): Promise<void> => {
        const at = store.getState().session?.liveTime() ?? START;
        const response = await (command
          ? fetchFromServer(path + routeOf(command), { method: "POST" })
          : fetchFromServer(path));
        if (store.getState().errorMessage === demoText.unreachable) store.getState().dismissError();
        if (!response.ok && response.status !== CONFLICT) return complain(await response.text());

        const { sentence, ...next } = (await response.json()) as DemoChoices;
        setChoices(next);
        const answeredAt = store.getState().session?.liveTime() ?? at;
        const hasCutLink = response.ok && command?.action === "cut-link";
        if (isPress && sentence !== undefined) {
          setLastPress({ at, answeredAt, sentence, hasCutLink });
        }
      };
      if (isPress) actions.goLive();

      // Requests are sent one at a time, so that a write never overtakes the split before it.
      queue.current = queue.current.then(request).catch(() => complain(demoText.unreachable));
    },
    [path, store, actions],
  );

  const states = useSampled(liveStates);
  const isOnline = states !== undefined;

  // Otherwise the script's writes would be stops without end. This request comes first, since a
  // busy page may take seconds for each.
  const waitsForClicker = useWaitsForClicker();
  useEffect(() => {
    if (isOnline && waitsForClicker) send({ action: "end-script" });
  }, [isOnline, waitsForClicker, send]);

  useEffect(() => {
    if (states !== undefined) send();
  }, [states, send]);

  useLayoutEffect(() => {
    store.getState().setDemo(isOnline && choices ? { ...choices, send, lastPress } : undefined);
  }, [store, isOnline, choices, send, lastPress]);
  useLayoutEffect(() => () => store.getState().setDemo(undefined), [store]);

  return useAppStore((state) => state.demo);
}
