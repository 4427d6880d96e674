/** Decides when the page asks for the link with the token, and goes on once it has that. */
import { createStore } from "zustand/vanilla";
import { updateAddress } from "../browser/index.ts";
import {
  type Admission,
  admitToken,
  hasNewToken,
  recheckToken,
  serverAccess,
} from "../sources/index.ts";
import type { Actions, AppStore } from "../store/index.ts";
import { accessText } from "./access.text.ts";

/** `first`: the page has never been admitted. `again`: the server has changed its token since. */
export const linkRequest = createStore<{ readonly asks: "first" | "again" | undefined }>(() => ({
  asks: undefined,
}));

/** `needsLink`: what the page's address asks for can't be opened without the token. */
export function watchAccess(
  { store, actions }: { readonly store: AppStore; readonly actions: Actions },
  needsLink: boolean,
): void {
  if (needsLink) linkRequest.setState({ asks: "first" });

  // The viewer usually opens the new link in another tab, which stores its token.
  window.addEventListener("storage", () => {
    const { facts, isRefused } = serverAccess.getState();
    const isWaiting = facts !== undefined || linkRequest.getState().asks !== undefined;
    if (isRefused && isWaiting) void recheckToken();
  });

  serverAccess.subscribe(({ isRefused, token }, before) => {
    if (isRefused === before.isRefused) return;
    const { session, offer } = store.getState();

    if (isRefused) {
      // A lesson or a recording may be in view, while the live session goes on behind it.
      if (session?.name.type === "live") askAgain();
    } else if (before.facts === undefined || linkRequest.getState().asks === "first") {
      startOver(token);
    } else {
      linkRequest.setState({ asks: undefined });
      if (offer?.accept === askAgain) actions.setOffer(undefined);
      actions.retry();
    }
  });

  store.subscribe(({ session }, before) => {
    if (session?.name === before.session?.name) return;
    // An embedding page may open something that needs no token.
    linkRequest.setState({ asks: undefined });
    if (hasNewToken() && session?.name.type === "live") askAgain();
  });
}

function askAgain(): void {
  linkRequest.setState({ asks: "again" });
}

/** Tries a token that the viewer has entered. */
export async function enterToken(token: string): Promise<Admission> {
  const before = serverAccess.getState().facts;
  const admission = await admitToken(token);
  const { facts } = serverAccess.getState();

  // If the server now shows something else, the session can't go on. It stays among the saved ones.
  const showsOther = facts?.exporter !== before?.exporter || facts?.query !== before?.query;
  if (admission === "admitted" && before !== undefined && showsOther) startOver(token);
  return admission;
}

/** Begins as if the link had been followed. */
function startOver(token: string | undefined): void {
  // The address carries the token across the reload, in case the browser's storage is blocked.
  updateAddress({ token });
  window.location.reload();
}

/** Closes the request. A session keeps a button that brings it back. */
export function putOffRequest(actions: Actions): void {
  const { asks } = linkRequest.getState();
  linkRequest.setState({ asks: undefined });
  if (asks === "again") actions.setOffer({ ...accessText.offer, accept: askAgain });
}
