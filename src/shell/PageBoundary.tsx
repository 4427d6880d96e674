/**
 * The error boundary around the whole page. The store and its connection live outside React, so
 * the page can be rendered anew without losing anything. That mends an error which came from
 * outside, as when a browser extension has moved React's elements. If the error comes back, the
 * page says what it is.
 */
import { Component, type ReactNode } from "react";
import { describeFailure } from "#workbench/app/browser/index.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import "./page-failure.css";

/** An error that follows another within this time is shown instead of being tried again. */
const REPEAT_MS = 10_000;

interface BoundaryState {
  readonly cause: string | undefined;
}

export class PageBoundary extends Component<{ children: ReactNode }, BoundaryState> {
  override state: BoundaryState = { cause: undefined };
  #failedAt = -Infinity;

  static getDerivedStateFromError(error: unknown): BoundaryState {
    return { cause: describeFailure(error) };
  }

  override componentDidCatch(): void {
    const now = performance.now();
    if (now - this.#failedAt > REPEAT_MS) this.#renderAnew();
    this.#failedAt = now;
  }

  readonly #renderAnew = (): void => this.setState({ cause: undefined });

  override render(): ReactNode {
    const { cause } = this.state;
    if (cause === undefined) return this.props.children;
    return <PageFailure cause={cause} onRetry={this.#renderAnew} />;
  }
}

/** Says why there is no page. Without `onRetry`, only a reload can help. */
export function PageFailure({ cause, onRetry }: { cause: string; onRetry?: () => void }) {
  const text = pageText.failure;
  return (
    <main className="page-failure">
      <h1>{text.title}</h1>
      <p role="alert">{`${cause}.`}</p>
      {onRetry && <p>{text.advice}</p>}
      <div className="page-failure-buttons">
        {onRetry && (
          <button type="button" className="button primary" onClick={onRetry}>
            {text.retry}
          </button>
        )}
        <button type="button" className="button" onClick={() => window.location.reload()}>
          {text.reload}
        </button>
      </div>
    </main>
  );
}
