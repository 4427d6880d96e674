/** A finger that moves sideways over an element. */
import { type TouchEvent, useRef } from "react";

const SHORTEST = 48;

export function useSwipe(onSwipe: () => void) {
  const start = useRef<{ readonly x: number; readonly y: number } | undefined>(undefined);
  return {
    onTouchStart({ touches }: TouchEvent): void {
      const touch = touches[0];
      start.current = touch && { x: touch.clientX, y: touch.clientY };
    },
    onTouchEnd({ changedTouches }: TouchEvent): void {
      const touch = changedTouches[0];
      const from = start.current;
      if (touch === undefined || from === undefined) return;
      const across = Math.abs(touch.clientX - from.x);
      if (across > SHORTEST && across > 2 * Math.abs(touch.clientY - from.y)) onSwipe();
    },
  };
}
