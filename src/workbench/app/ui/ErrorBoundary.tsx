/** Keeps an error in one part of the page from taking the other parts with it. */
import { Component, type ReactNode } from "react";
import { describeFailure } from "../browser/index.ts";
import { pageText } from "./page.text.ts";

export function Missing({ cause }: { cause: string }) {
  return (
    <p className="missing" role="alert">
      {pageText.missingBecause(cause)}
    </p>
  );
}

/**
 * Shows a message in place of children that throw, so that the rest of the page keeps working.
 * React itself logs the exception.
 */
export class ErrorBoundary extends Component<{ children: ReactNode }, { cause?: string }> {
  override state: { cause?: string } = {};

  static getDerivedStateFromError(error: unknown): { cause: string } {
    return { cause: describeFailure(error) };
  }

  override render(): ReactNode {
    const { cause } = this.state;
    return cause === undefined ? this.props.children : <Missing cause={cause} />;
  }
}
