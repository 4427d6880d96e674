/** Large type for a lecture hall: all sizes are in rem, so that the root's size is enough. */
import { runText } from "../../simulation.text.ts";
import { useState } from "react";
import { Button } from "../../../parts/controls/index.ts";

const ATTRIBUTE = "type";
const LARGE = "large";

export function ProjectorMode() {
  const [isLarge, setLarge] = useState(() => document.documentElement.dataset[ATTRIBUTE] === LARGE);
  const toggle = (): void => {
    if (isLarge) delete document.documentElement.dataset[ATTRIBUTE];
    else document.documentElement.dataset[ATTRIBUTE] = LARGE;
    setLarge(!isLarge);
  };
  return (
    <section className="section">
      <h2>{runText.projector}</h2>
      <div className="buttons">
        <Button aria-pressed={isLarge} onClick={toggle}>
          {runText.largeType}
        </Button>
      </div>
    </section>
  );
}
