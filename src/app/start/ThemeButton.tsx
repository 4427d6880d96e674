/** Switches the theme: as the system, light, dark. */
import type { Theme } from "../store/index.ts";
import { useActions, useAppStore } from "../ui/page/index.ts";
import { IconButton } from "../ui/controls/index.ts";
import { startText } from "./start.text.ts";

const NEXT: Readonly<Record<Theme, Theme>> = { system: "light", light: "dark", dark: "system" };

export function ThemeButton() {
  const theme = useAppStore((state) => state.theme);
  const actions = useActions();
  const next = NEXT[theme];
  return (
    <IconButton
      icon={theme}
      label={startText.changeTheme(theme, next)}
      onClick={() => actions.setTheme(next)}
    />
  );
}
