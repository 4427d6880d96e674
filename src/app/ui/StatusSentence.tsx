/** The sentence of a header that stands alone, as in an embedded page. */
import type { StatusLine } from "../store/index.ts";

export function StatusSentence({ line }: { line: StatusLine }) {
  const { age, since, cause, sentence, warning, advice } = line;
  const problem = line.problem === line.headline ? "" : line.problem;
  const parts = [since, problem, `${cause} ${sentence}`.trim(), warning].filter(
    (part) => part !== "",
  );
  const whole = parts.join(" · ");
  return (
    <p className="status-sentence" title={advice === "" ? whole : `${whole}\n${advice}`}>
      {age !== "" && `${age} · `}
      {since !== "" && <span className="status-since">{since} · </span>}
      {problem !== "" && (
        <strong className="status-problem">
          <bdi>{problem}</bdi>
        </strong>
      )}
      {cause !== "" && <bdi>{cause} </bdi>}
      <span className="status-facts">
        {problem !== "" && sentence !== "" && " · "}
        <bdi>{sentence}</bdi>
        {problem === "" && sentence !== "" && warning !== "" && " · "}
      </span>
      {problem !== "" && warning !== "" && " · "}
      {warning !== "" && <strong className="status-warning">{warning}</strong>}
    </p>
  );
}
