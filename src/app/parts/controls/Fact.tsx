/** A fact with its name, in a list of several. */
import type { ReactNode } from "react";
import { Observed } from "./Observed.tsx";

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
