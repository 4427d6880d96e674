/** The signs that the legend explains in its row and in full: arrows, and the marks of votes. */
import { VOTE_MARKS } from "../../../core/picture/theme/index.ts";
import { VoteMark } from "../../parts/controls/index.ts";
import { pictureText } from "../picture.text.ts";

const SIGNS = {
  reply: { width: 30, d: "M1 7h6m5 0h6m5 0h6m-8-5 8 5-8 5" },
  traffic: { width: 30, d: "M0 7l30-4v8z" },
  unused: { width: 30, d: "M1 7h20m0-3 7 3-7 3z" },
  lost: { width: 14, d: "m2 2 10 10m0-10L2 12" },
  failing: { width: 30, d: "M1 7h5m5 0h5m4-4 8 8m0-8-8 8" },
};

export function ArrowSign({ name }: { name: keyof typeof SIGNS }) {
  const { width, d } = SIGNS[name];
  return (
    <span className="legend-kind">
      <svg className={`arrow-sign sign-${name}`} viewBox={`0 0 ${width} 14`} aria-hidden="true">
        <path d={d} />
      </svg>
      {pictureText.legend[name]}
    </span>
  );
}

export function VoteSign({ vote }: { vote?: "granted" | "refused" }) {
  return (
    <span className="legend-kind">
      <VoteMark vote={vote} />
      {VOTE_MARKS[vote ?? "unanswered"].text}
    </span>
  );
}

export function VoteSigns() {
  return (
    <>
      <VoteSign vote="granted" />
      <VoteSign vote="refused" />
      <VoteSign />
    </>
  );
}
