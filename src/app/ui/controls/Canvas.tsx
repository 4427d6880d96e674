/** The focusable element that holds a canvas, with a description of its keys. */
import { type HTMLAttributes, useCallback, useId } from "react";

interface CanvasProps<Mounted> extends HTMLAttributes<HTMLDivElement> {
  mount: (host: HTMLElement) => Mounted;
  onMounted: (mounted: Mounted | undefined) => void;
}

/** `mount` and `onMounted` must be the same functions on every render; `children` name the keys. */
export function Canvas<Mounted extends { close(): void }>(props: CanvasProps<Mounted>) {
  const { mount, onMounted, children, ...more } = props;
  const hint = useId();
  const attach = useCallback(
    (host: HTMLDivElement) => {
      const mounted = mount(host);
      onMounted(mounted);
      return () => {
        onMounted(undefined);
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
