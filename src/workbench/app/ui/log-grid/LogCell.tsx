/** A cell of the log grid: what one member's log holds at one index. */
import type { ComponentProps } from "react";
import { termClass, useColorTerms } from "../term-class.ts";
import { type CellLook, serialTag } from "./cell-look.ts";

const NO_ENTRY: Partial<Record<CellLook["state"], string>> = {
  absent: "slot",
  unseen: "slot",
  coming: "slot log-coming",
  snapshot: "entry-snapshot",
};

export function LogCell({
  look,
  className,
  children,
  ...rest
}: { look: CellLook } & ComponentProps<"span">) {
  const { state, term, replaced, serial } = look;
  const colorTerms = useColorTerms();
  const color = term === undefined ? "unknown" : termClass(look.colorTerm ?? term, colorTerms);
  const isLong = look.replacedLetter
    ? look.replacedLetter.length > 1
    : Math.max(term ?? 0, replaced ?? 0) > 9;
  const classes = [
    NO_ENTRY[state] ?? `entry-cell ${state} ${color}`,
    look.isCommitIndex && "commit",
    isLong && "long-term",
    look.isSeveral && "several",
    look.isFaded && "faded",
    look.isCompared && "compared",
    serial !== undefined && "with-serial",
    look.isSkipped && "skipped",
    className,
  ];

  return (
    <span className={classes.filter(Boolean).join(" ")} {...rest}>
      {(state === "unseen" || !(state in NO_ENTRY)) && <b>{term ?? "?"}</b>}
      {children}
      {serial !== undefined && <i className="log-serial" data-serial={serialTag(serial)} />}
      {replaced !== undefined && (
        <s
          className={`log-badge ${termClass(replaced, colorTerms)}`}
          data-term={look.replacedLetter ?? replaced}
        />
      )}
    </span>
  );
}
