/** Labelled values for description lists, and the mark of values that Raftglass inferred. */
import type { ReactNode } from "react";
import { pageText } from "../page.text.ts";

/** A label and its value, as one item of a `<dl>`. */
export function Fact(props: {
  title: string;
  observed?: boolean;
  /** Whether the value gets a line of its own. */
  wide?: boolean;
  children: ReactNode;
}) {
  return (
    <div className={props.wide === true ? "fact wide" : "fact"}>
      <dt>
        {props.title}
        {props.observed === true && <Observed />}
      </dt>
      <dd>{props.children}</dd>
    </div>
  );
}

/** A label and a large number, as one item of a `<dl>`. */
export function Tile({ title, children }: { title: string; children: ReactNode }) {
  return (
    <div className="tile">
      <dt>{title}</dt>
      <dd>{children}</dd>
    </div>
  );
}

/** Marks a value that Raftglass inferred itself, rather than one that an exporter reported. */
export function Observed({ why = pageText.observedHint }) {
  return (
    <span className="observed" title={why}>
      {pageText.observed}
    </span>
  );
}
