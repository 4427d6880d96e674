/** The items that the menu ⋯ has on every screen: the projector view and the theme. */
import { shortcutOf } from "#viewer/app/input/key-table.ts";
import { PAGE_KEYS } from "../keys/keys.ts";
import type { Actions, Theme } from "../store/index.ts";
import type { MenuGroup } from "../ui/MenuList.tsx";
import { isProjected } from "../ui/projector.ts";
import { headerText } from "./header.text.ts";

const text = headerText.more;
const THEMES: readonly Theme[] = ["system", "light", "dark"];

export function projectorItem(onChoose: () => void): MenuGroup["items"][number] {
  const keys = shortcutOf(PAGE_KEYS, "toggleProjector");
  return { id: "projector", label: text.projector, keys, isChecked: isProjected(), onChoose };
}

export function themeGroup(theme: Theme, actions: Actions): MenuGroup {
  const items = THEMES.map((one) => ({
    id: one,
    label: text.themes[one],
    isChecked: one === theme,
    onChoose: () => actions.setTheme(one),
  }));
  return { title: text.theme, items };
}
