/** A button that opens a menu below itself, or above it where there is no room. */
import { type ReactNode, type RefObject, useState } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { type MenuGroup, MenuList } from "./MenuList.tsx";

export function MenuButton(props: {
  /** The accessible name of the button and its menu, since `children` may be only an icon. */
  name: string;
  /** The menu's items. If this is a function, it is called only while the menu is open. */
  groups: readonly MenuGroup[] | (() => readonly MenuGroup[]);
  className?: string;
  title?: string;
  isDetached?: boolean;
  /** The menu doesn't open, but the button can keep the focus. */
  isDisabled?: boolean;
  children: ReactNode;
}) {
  const { name, groups, className = "button", title, children } = props;
  const [opener, setOpener] = useState<RefObject<HTMLElement> | undefined>(undefined);
  const close = (): void => setOpener(undefined);

  return (
    <>
      <button
        type="button"
        className={className}
        aria-haspopup="menu"
        aria-expanded={opener !== undefined}
        aria-disabled={props.isDisabled}
        aria-label={name}
        title={title}
        // Keep the focus in the open menu when its button is pressed. Otherwise the menu would
        // close as it loses the focus, and the click would open it again.
        onMouseDown={(event) => opener && event.preventDefault()}
        // The menu takes the focus only a moment after it opens. Until then, the button must handle
        // the keys that close it.
        onKeyDown={({ key }) => (key === "Escape" || key === "Tab") && close()}
        onClick={({ currentTarget }) => {
          if (props.isDisabled === true) return;
          moveFocus(currentTarget);
          setOpener(opener ? undefined : { current: currentTarget });
        }}
      >
        {children}
      </button>
      {opener !== undefined && (
        <MenuList
          name={name}
          groups={typeof groups === "function" ? groups() : groups}
          at={opener}
          isDetached={props.isDetached}
          onClose={close}
          returnFocus={() => moveFocus(opener.current)}
        />
      )}
    </>
  );
}
