/** Decides which controls have room in the transport's one row; its menu has the rest. */
import { type RefObject, useLayoutEffect, useState } from "react";

/** From which width on, in rem, so that larger text needs a wider page. The first goes last. */
const LEAST_WIDTH = {
  messageSteps: 44,
  record: 54,
  speed: 62,
  loop: 68,
  mark: 75,
} as const;

export type FittingControls = Readonly<Record<keyof typeof LEAST_WIDTH, boolean>>;

export function useRoom(row: RefObject<HTMLElement | null>): FittingControls {
  /** How many have room. */
  const [count, setCount] = useState(0);
  useLayoutEffect(() => {
    const element = row.current;
    if (element === null) return undefined;
    const measure = (): void => {
      const rem = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
      const width = element.clientWidth / rem;
      setCount(Object.values(LEAST_WIDTH).filter((least) => width >= least).length);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [row]);
  const entries = Object.keys(LEAST_WIDTH).map((name, place) => [name, place < count]);
  return Object.fromEntries(entries) as FittingControls;
}
