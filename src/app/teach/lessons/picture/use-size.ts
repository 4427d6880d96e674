/** The size of an element in units that grow with its text: 16 are the size of its letters. */
import { type RefObject, useLayoutEffect, useState } from "react";

export interface Size {
  readonly width: number;
  readonly height: number;
}

export function useSize(element: RefObject<Element | null>): Size | undefined {
  const [size, setSize] = useState<Size | undefined>(undefined);
  useLayoutEffect(() => {
    const host = element.current;
    if (host === null) return undefined;
    const measure = (): void => {
      const unit = Number.parseFloat(getComputedStyle(host).fontSize) / 16;
      const { width, height } = host.getBoundingClientRect();
      setSize({ width: width / unit, height: height / unit });
    };
    const observer = new ResizeObserver(measure);
    observer.observe(host);
    measure();
    return () => observer.disconnect();
  }, [element]);
  return size;
}
