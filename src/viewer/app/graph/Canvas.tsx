/** A focusable container for a canvas, with a hint that describes its keyboard controls. */
import { type HTMLAttributes, useCallback, useId } from "react";

interface CanvasProps<Mounted> extends HTMLAttributes<HTMLDivElement> {
  mount: (host: HTMLElement) => Mounted;
  onMounted?: (mounted: Mounted | undefined) => void;
}

/**
 * Calls `mount` with the container element, and closes the result on unmount. `children` is the
 * hint about keys. `mount` and `onMounted` must be stable, or each render would mount again.
 */
export function Canvas<Mounted extends { close(): void }>(props: CanvasProps<Mounted>) {
  const { mount, onMounted, children, ...more } = props;
  const hint = useId();

  const attach = useCallback(
    (host: HTMLDivElement) => {
      const mounted = mount(host);
      onMounted?.(mounted);
      return () => {
        onMounted?.(undefined);
        mounted.close();
      };
    },
    [mount, onMounted],
  );

  return (
    <>
      <div ref={attach} tabIndex={0} role="application" aria-describedby={hint} {...more} />
      <p id={hint} className="stage-hint muted small">
        {children}
      </p>
    </>
  );
}
