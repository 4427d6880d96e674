/** A button that opens a menu below itself, or above it where there is no room. */
import { type ReactNode, useRef, useState } from "react";
import type { Point } from "../../core/base/index.ts";
import { GAP, type MenuGroup, MenuList } from "./MenuList.tsx";

export function MenuButton(props: {
  /** The accessible name of the button and its menu, since `children` may be only an icon. */
  name: string;
  /** A function is called only while the menu is open. */
  groups: readonly MenuGroup[] | (() => readonly MenuGroup[]);
  className?: string;
  title?: string;
  children: ReactNode;
}) {
  const { name, groups, className = "button", title, children } = props;
  const button = useRef<HTMLButtonElement>(null);
  const [at, setAt] = useState<Point | undefined>(undefined);
  const toggle = (): void => {
    const box = button.current?.getBoundingClientRect();
    setAt(at === undefined && box !== undefined ? { x: box.left, y: box.bottom + GAP } : undefined);
  };
  return (
    <>
      <button
        ref={button}
        type="button"
        className={className}
        aria-haspopup="menu"
        aria-expanded={at !== undefined}
        aria-label={name}
        title={title}
        onClick={toggle}
      >
        {children}
      </button>
      {at !== undefined && (
        <MenuList
          name={name}
          groups={typeof groups === "function" ? groups() : groups}
          at={at}
          opener={button}
          onClose={() => setAt(undefined)}
          returnFocus={() => button.current?.focus()}
        />
      )}
    </>
  );
}
