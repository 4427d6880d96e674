/** Renders our groups of items with react-menu, which handles keys, focus and placement. */
import { ControlledMenu, MenuItem as MenuRow, SubMenu } from "@szhsin/react-menu";
import type { KeyboardEvent, RefObject } from "react";
import { flushSync } from "react-dom";
import { moveFocus } from "#viewer/app/input/focus.ts";
import type { Point } from "#viewer/core/base/index.ts";
import { Icon } from "./controls/index.ts";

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

interface MenuListProps {
  readonly name: string;
  readonly groups: readonly MenuGroup[];
  /** Where the menu opens: at its button, or at a point in the window. */
  readonly at: RefObject<HTMLElement> | Point;
  /** Renders the menu at the end of the page, for a button whose pane would clip it. */
  readonly isDetached?: boolean | undefined;
  readonly onClose: () => void;
  /** Returns the focus to what opened the menu. Not called if the user has clicked elsewhere. */
  readonly returnFocus: () => void;
}

const FIRST_ITEM = { position: "first", alwaysUpdate: true } as const;
/**
 * A stand-in element with the window's size. The menu is kept within it, rather than within the
 * panel around its button.
 */
const WINDOW = {
  current: {
    getBoundingClientRect: () =>
      new DOMRect(0, 0, document.documentElement.clientWidth, window.innerHeight),
  },
};
const LOOK = { menuClassName: "menu", overflow: "auto", gap: 4 } as const;

/** Focuses the menu as soon as it is mounted, so that no key press goes to the page instead. */
const focusAtOnce = (menu: HTMLElement | null): void => moveFocus(menu, { preventScroll: true });

export function MenuList({
  name,
  groups,
  at,
  isDetached = false,
  onClose,
  returnFocus,
}: MenuListProps) {
  const close = (): void => {
    // Unmount the menu before returning the focus. While it is mounted, a pending effect of a
    // hovered item could take the focus back.
    flushSync(onClose);
    returnFocus();
  };

  const onKeyDown = (event: KeyboardEvent): void => {
    // Keep the menu's keys from reaching the page, which has shortcuts on the same keys.
    event.stopPropagation();
    if (event.key !== "Escape" && event.key !== "Tab") return;
    event.preventDefault();
    close();
  };

  return (
    <ControlledMenu
      {...LOOK}
      {...("current" in at ? { anchorRef: at } : { anchorPoint: at })}
      ref={focusAtOnce}
      portal={isDetached}
      state="open"
      aria-label={name}
      className="menu-layer"
      containerProps={{ style: { position: "fixed" }, onKeyDown }}
      boundingBoxRef={WINDOW}
      boundingBoxPadding="8"
      menuItemFocus={FIRST_ITEM}
      unmountOnClose
      onClose={onClose}
    >
      <Groups groups={groups} close={close} />
    </ControlledMenu>
  );
}

function Groups({ groups, close }: { groups: readonly MenuGroup[]; close: () => void }) {
  return groups.map(({ title, items }, number) => (
    <div key={title ?? number} className="menu-group" role="group" aria-label={title}>
      {title !== undefined && (
        <p className="menu-title muted small wrap" role="presentation">
          {title}
        </p>
      )}
      {items.map((item) => (
        <Item key={item.id} item={item} close={close} />
      ))}
    </div>
  ));
}

function Item({ item, close }: { item: MenuGroup["items"][number]; close: () => void }) {
  const { label, hint, keys, isChecked, submenu } = item;
  const look = { className: "menu-item line", title: hint };

  const content = (
    <>
      <span>{label}</span>
      {isChecked === true && <Icon name="check" />}
      {submenu !== undefined && <Icon name="right" />}
      {keys !== undefined && <kbd translate="no">{keys}</kbd>}
    </>
  );
  if (submenu !== undefined) {
    return (
      <SubMenu
        {...LOOK}
        aria-label={label}
        label={content}
        itemProps={look}
        openTrigger="clickOnly"
      >
        <Groups groups={submenu} close={close} />
      </SubMenu>
    );
  }

  const choose = (): void => {
    // Close first, so that a dialog that the item opens gives the focus back to the menu's button.
    close();
    item.onChoose?.();
  };

  return (
    <MenuRow
      {...look}
      {...(isChecked !== undefined && { type: "checkbox", checked: isChecked })}
      onClick={choose}
    >
      {content}
    </MenuRow>
  );
}
