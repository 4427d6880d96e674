/** Goes on asking a server that the page has begun without, and catches up once it answers. */
import { recheckToken, serverAccess } from "../sources/index.ts";
import type { Actions, AppStore } from "../store/index.ts";
import { commandText } from "../ui/status/connection.text.ts";
import { linkRequest } from "./watch-access.ts";

const PAUSE_MS = 2_000;
const SLOW = "The raftglass command is slow to answer. This page is waiting for it.";
const ABSENT = `${commandText.sentence} ${commandText.advice}`;

export interface HeldVisit {
  /** Opens what the page would have opened at once. Absent if its address needs no server. */
  readonly open: (() => void) | undefined;
  /** The address asks for the server, by its token or by one of its files. */
  readonly isAskedFor: boolean;
}

export async function awaitServer(
  { store, actions }: { readonly store: AppStore; readonly actions: Actions },
  { open, isAskedFor }: HeldVisit,
): Promise<void> {
  // The viewer may have opened something else meanwhile.
  const isHeld = (): boolean => {
    const { session, lesson, loading, urlToConfirm } = store.getState();
    return open !== undefined && (session ?? lesson ?? loading ?? urlToConfirm) === undefined;
  };

  let said: string | undefined;
  const say = (sentence: string): void => {
    if (!isAskedFor || !isHeld() || sentence === said) return;
    said = sentence;
    store.getState().showError(sentence);
  };

  say(SLOW);
  await recheckToken();
  while (serverAccess.getState().isAwaited) {
    // A new tab without a link stays an offline app.
    if (!isAskedFor && serverAccess.getState().facts === undefined) return;
    say(ABSENT);
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    await recheckToken();
  }

  if (store.getState().errorMessage === said) actions.dismissError();
  if (serverAccess.getState().isRefused) {
    if (isHeld()) linkRequest.setState({ asks: "first" });
  } else if (isHeld()) {
    open?.();
  } else if (store.getState().status?.type === "offline") {
    actions.retry();
  }
}
