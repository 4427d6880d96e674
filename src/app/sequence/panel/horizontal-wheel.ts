/** Scrolling sideways, by wheel or two fingers, moves along time. */
export function listenToHorizontalWheel(
  host: HTMLElement,
  onMove: (byPx: number) => void,
): () => void {
  const listener = (event: WheelEvent): void => {
    if (Math.abs(event.deltaX) <= Math.abs(event.deltaY)) return;
    event.preventDefault();
    // Else it would zoom, too.
    event.stopImmediatePropagation();
    onMove(-event.deltaX);
  };
  host.addEventListener("wheel", listener, { passive: false });
  return () => host.removeEventListener("wheel", listener);
}
