/** A large figure with its name, in a list of several. */
import type { ReactNode } from "react";

export function Tile({ title, children }: { title: string; children: ReactNode }) {
  return (
    <div className="tile">
      <dt>{title}</dt>
      <dd>{children}</dd>
    </div>
  );
}
