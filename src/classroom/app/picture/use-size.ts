/** Measures an element in layout units, which are sixteenths of its font size. */
import { type RefObject, useLayoutEffect, useState } from "react";
import type { Size } from "#viewer/core/base/index.ts";

export function useSize(element: RefObject<Element | null>): Size {
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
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
