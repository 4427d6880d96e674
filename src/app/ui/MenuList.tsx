/** The types of a menu, and a wrapper that loads the menu's code when the first one opens. */
import type { RefObject } from "react";
import type { Point } from "../../core/base/index.ts";
import { lazyPart } from "./lazy-part.tsx";

export interface MenuItem {
  readonly id: string;
  readonly label: string;
  readonly hint?: string | undefined;
  /** The shortcut, written beside the label. */
  readonly keys?: string | undefined;
  /** Whether the item has a check mark. Set only for toggles and for choices among several. */
  readonly isChecked?: boolean;
  readonly onChoose?: () => void;
  readonly submenu?: readonly MenuGroup[];
}

export interface MenuGroup {
  readonly title?: string;
  readonly items: readonly MenuItem[];
}

export interface MenuListProps {
  readonly name: string;
  readonly groups: readonly MenuGroup[];
  /** Where the menu opens: at its button, or at a point in the window. */
  readonly at: RefObject<HTMLElement> | Point;
  readonly onClose: () => void;
  /** Returns the focus to what opened the menu. Not called if the user has clicked elsewhere. */
  readonly returnFocus: () => void;
}

export const MenuList = lazyPart<MenuListProps>(
  async () => (await import("./OpenMenu.tsx")).OpenMenu,
);
