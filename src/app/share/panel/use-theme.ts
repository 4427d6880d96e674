/** The theme that the page shows: that of the system, unless the viewer has chosen one. */
import { useSyncExternalStore } from "react";
import type { ThemeName } from "../../../core/picture/theme/index.ts";
import { useView } from "../../parts/page/index.ts";

const DARK = "(prefers-color-scheme: dark)";

export function useTheme(): ThemeName {
  const chosen = useView((view) => view.theme);
  const isDark = useSyncExternalStore(subscribe, () => window.matchMedia(DARK).matches);
  if (chosen !== "system") return chosen;
  return isDark ? "dark" : "light";
}

function subscribe(onChange: () => void): () => void {
  const query = window.matchMedia(DARK);
  query.addEventListener("change", onChange);
  return () => query.removeEventListener("change", onChange);
}
