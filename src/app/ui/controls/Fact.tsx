/** Named facts and figures, and the mark of those that Raftglass derived itself. */
import type { ReactNode } from "react";
import { pageText } from "../page.text.ts";

/** A fact with its name, in a list of several. */
export function Fact(props: {
  title: string;
  observed?: boolean;
  /** The text has a line of its own. */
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

/** A large figure with its name, in a list of several. */
export function Tile({ title, children }: { title: string; children: ReactNode }) {
  return (
    <div className="tile">
      <dt>{title}</dt>
      <dd>{children}</dd>
    </div>
  );
}

/** Marks a figure that Raftglass derived itself, and no exporter reported. */
export function Observed({ why = pageText.observedHint }) {
  return (
    <span className="observed" title={why}>
      {pageText.observed}
    </span>
  );
}
