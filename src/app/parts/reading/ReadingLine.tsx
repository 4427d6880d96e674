/** The line above the tape. Whatever the page has to say is there, and covers nothing. */
import type { ReactNode } from "react";
import { useStore } from "zustand";
import { usePage, useView } from "../page/index.ts";
import { ComplaintText } from "./ComplaintText.tsx";
import { readingLineOf } from "./reading-line.ts";

export function ReadingLine(props: {
  /** What it says while there is nothing else. */
  text: string;
  /** What can be done with what it says. */
  children?: ReactNode;
  /** At its right end. */
  tools?: ReactNode;
}) {
  const { view } = usePage();
  const { pointed, notice } = useStore(readingLineOf(view));
  const complaint = useView((state) => state.complaint);
  return (
    <div className="reading-line small">
      <p className="notice ellipsis" role="status">
        {notice}
      </p>
      {complaint !== undefined && <ComplaintText key={complaint} text={complaint} />}
      {notice === undefined && complaint === undefined && (
        <p className="reading-text ellipsis" aria-hidden={pointed !== undefined}>
          {pointed ?? props.text}
        </p>
      )}
      {props.children}
      <div className="reading-tools line">{props.tools}</div>
    </div>
  );
}
