/** Whether the window is so narrow that picture and logs share a place, as in phone.css. */
import { useSyncExternalStore } from "react";

const PHONE = "(max-width: 599px)";

export function useIsPhone(): boolean {
  return useSyncExternalStore(subscribe, () => window.matchMedia(PHONE).matches);
}

function subscribe(onChange: () => void): () => void {
  const query = window.matchMedia(PHONE);
  query.addEventListener("change", onChange);
  return () => query.removeEventListener("change", onChange);
}
