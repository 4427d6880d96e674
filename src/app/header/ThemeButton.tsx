/** Switches the theme: as the system, light, dark. */
import type { Theme } from "../store/index.ts";
import { headerText } from "./header.text.ts";
import { useActions, useAppStore } from "../ui/page/index.ts";
import { IconButton } from "../ui/controls/index.ts";

const NEXT: Readonly<Record<Theme, Theme>> = { system: "light", light: "dark", dark: "system" };

export function ThemeButton() {
  const theme = useAppStore((view) => view.theme);
  const actions = useActions();
  const next = NEXT[theme];
  return (
    <IconButton
      icon={theme}
      label={headerText.changeTheme(theme, next)}
      onClick={() => actions.setTheme(next)}
    />
  );
}
