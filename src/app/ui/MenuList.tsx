/** An open menu, with the keys of the ARIA menu pattern. It lies wherever the window has room. */
import {
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import type { Point } from "../../core/base/index.ts";
import { Icon } from "./controls/index.ts";

export interface MenuItem {
  readonly id: string;
  readonly label: string;
  readonly hint?: string | undefined;
  /** Its key, written beside it. */
  readonly keys?: string | undefined;
  /** Present where one of several is chosen, or something is on or off. */
  readonly isChecked?: boolean;
  readonly onChoose?: () => void;
  /** Takes the place of the menu when the item is chosen. */
  readonly submenu?: readonly MenuGroup[];
}

export interface MenuGroup {
  readonly title?: string;
  readonly items: readonly MenuItem[];
}

/** To the window's edge, in pixels. */
const MARGIN = 8;
/** To the button that opened it. */
export const GAP = 4;
const ITEMS = "[role^=menuitem]";

export function MenuList(props: {
  name: string;
  groups: readonly MenuGroup[];
  /** The corner that it grows from, in the window. */
  at: Point;
  /** The button that opened it: a press there is its own business. */
  opener?: RefObject<HTMLElement | null>;
  onClose: () => void;
  /** Gives the focus back, where it would be lost otherwise. */
  returnFocus: () => void;
  className?: string;
}) {
  const { at, opener, onClose, returnFocus } = props;
  const [inner, setInner] = useState<MenuItem | undefined>(undefined);
  const groups = inner?.submenu ?? props.groups;
  const menu = useRef<HTMLDivElement>(null);
  const [position, setPosition] = useState({ left: at.x, top: at.y });
  useLayoutEffect(() => {
    const box = menu.current?.getBoundingClientRect();
    if (box === undefined) return;
    const fit = (wanted: number, size: number, available: number): number =>
      Math.max(MARGIN, Math.min(wanted, available - size - MARGIN));
    const above = opener?.current?.getBoundingClientRect().top;
    const isTooLow = at.y + box.height > window.innerHeight - MARGIN;
    const top = isTooLow && above !== undefined ? above - box.height - GAP : at.y;
    setPosition({
      left: fit(at.x, box.width, window.innerWidth),
      top: fit(top, box.height, window.innerHeight),
    });
    // The item that was chosen is gone.
    if (inner !== undefined) menu.current?.querySelector<HTMLElement>(ITEMS)?.focus();
  }, [at, opener, inner]);
  useFocusInside(menu, opener, onClose, returnFocus);
  const moveFocus = (event: KeyboardEvent): void => {
    const items = [...(menu.current?.querySelectorAll<HTMLElement>(ITEMS) ?? [])];
    const here = items.findIndex((item) => item === document.activeElement);
    const next = nextItem(event.key, here, items.length);
    if (event.key === "Escape" || event.key === "Tab") onClose();
    else if (event.key === "ArrowLeft" && inner !== undefined) setInner(undefined);
    else if (next === undefined) return;
    else items[next]?.focus();
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      ref={menu}
      className={`menu ${props.className ?? ""}`}
      role="menu"
      aria-label={props.name}
      tabIndex={-1}
      style={position}
      onKeyDown={moveFocus}
    >
      {groups.map(({ title, items }, number) => (
        <Group key={title ?? number} title={title}>
          {items.map((item) => (
            <Item
              key={item.id}
              item={item}
              onChoose={() => {
                if (item.submenu !== undefined) return setInner(item);
                onClose();
                return item.onChoose?.();
              }}
            />
          ))}
        </Group>
      ))}
    </div>
  );
}

function Group({ title, children }: { title: string | undefined; children: ReactNode }) {
  return (
    <div className="menu-group" role="group" aria-label={title}>
      {title !== undefined && (
        <p className="menu-title muted small wrap" role="presentation">
          {title}
        </p>
      )}
      {children}
    </div>
  );
}

function Item({ item, onChoose }: { item: MenuItem; onChoose: () => void }) {
  const { label, hint, keys, isChecked } = item;
  return (
    <button
      type="button"
      className="menu-item line"
      role={isChecked === undefined ? "menuitem" : "menuitemcheckbox"}
      aria-checked={isChecked}
      aria-haspopup={item.submenu && "menu"}
      tabIndex={-1}
      title={hint}
      onClick={onChoose}
    >
      <span>{label}</span>
      {isChecked === true && <Icon name="check" />}
      {item.submenu !== undefined && <Icon name="right" />}
      {keys !== undefined && <kbd>{keys}</kbd>}
    </button>
  );
}

function nextItem(key: string, here: number, count: number): number | undefined {
  if (key === "ArrowDown") return (here + 1) % count;
  if (key === "ArrowUp") return (here - 1 + count) % count;
  if (key === "Home") return 0;
  if (key === "End") return count - 1;
  return undefined;
}

/** The focus goes to the first item, and back when it closes; a press elsewhere closes it. */
function useFocusInside(
  menu: RefObject<HTMLElement | null>,
  opener: RefObject<HTMLElement | null> | undefined,
  onClose: () => void,
  returnFocus: () => void,
): void {
  const close = useEffectEvent(onClose);
  const goBack = useEffectEvent(returnFocus);
  // Before the menu is gone: a dialog that an item opens gives the focus back to the same button.
  useLayoutEffect(() => {
    const element = menu.current;
    element?.querySelector<HTMLElement>(ITEMS)?.focus();
    const pressed = ({ target }: PointerEvent): void => {
      if (!(target instanceof Node)) return;
      if (element?.contains(target) === true || opener?.current?.contains(target) === true) return;
      close();
    };
    document.addEventListener("pointerdown", pressed, { capture: true });
    return () => {
      document.removeEventListener("pointerdown", pressed, { capture: true });
      const { activeElement } = document;
      if (activeElement === document.body || element?.contains(activeElement) === true) goBack();
    };
  }, [menu, opener]);
}
