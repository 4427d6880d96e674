/** Explains each election, step-down, refused vote and commit of the run in a sentence. */
import { explanationsText } from "../../simulation.text.ts";
import { memo, useState } from "react";
import type { ExplainedKind } from "../../../../core/teach/simulation/index.ts";
import type { TimedExplanation } from "../../simulation-view.ts";
import { formatInstant, useActions, useView } from "../../../parts/page/index.ts";
import { Button, Select, nodeLabel } from "../../../parts/controls/index.ts";
import type { OpenSimulation } from "../use-simulation.ts";
import { NO_FILTER, type ExplanationFilter, filterExplanations } from "./explanation-filter.ts";

const PAGE_SIZE = 60;

export function ExplanationsSection({ simulation }: Pick<OpenSimulation, "simulation">) {
  const [filter, setFilter] = useState<ExplanationFilter>(NO_FILTER);
  const [limit, setLimit] = useState(PAGE_SIZE);
  const actions = useActions();
  const selected = useView((view) => view.selected);
  const chosen = filterExplanations(simulation.explanations, filter);
  return (
    <section className="section why">
      <h2>{explanationsText.title}</h2>
      <Filters explanations={simulation.explanations} filter={filter} onFilter={setFilter} />
      {chosen.length === 0 && <p className="hint">{explanationsText.none}</p>}
      <ol className="explanation-list" aria-label={explanationsText.list}>
        {chosen.slice(0, limit).map((explanation) => (
          <li key={keyOf(explanation)}>
            <ExplanationButton
              explanation={explanation}
              isSelected={selected === explanation.uuid}
              onChoice={() => {
                actions.select(explanation.uuid);
                void actions.seek(explanation.at);
              }}
            />
          </li>
        ))}
      </ol>
      {chosen.length <= limit && <MissingExplanations simulation={simulation} />}
      {chosen.length > limit && (
        <Button className="button small quiet" onClick={() => setLimit(limit + PAGE_SIZE)}>
          {explanationsText.showOlder}
        </Button>
      )}
    </section>
  );
}

/** Says why the list does not begin where the run does. */
function MissingExplanations({ simulation }: Pick<OpenSimulation, "simulation">) {
  const { droppedExplanations, completeFrom } = simulation;
  if (droppedExplanations !== undefined && droppedExplanations.until >= completeFrom) {
    return (
      <p className="hint">
        {explanationsText.dropped(droppedExplanations.capacity, droppedExplanations.until)}
      </p>
    );
  }
  if (completeFrom === 0) return null;
  return <p className="hint">{explanationsText.incomplete(completeFrom)}</p>;
}

function keyOf({ at, uuid, kind, text }: TimedExplanation): string {
  return `${at} ${uuid} ${kind} ${text}`;
}

const ExplanationButton = memo(
  (props: { explanation: TimedExplanation; isSelected: boolean; onChoice: () => void }) => (
    <Button
      className={props.isSelected ? "explanation selected" : "explanation"}
      title={explanationsText.selectHint}
      onClick={props.onChoice}
    >
      <time className="mono">{formatInstant(props.explanation.at)}</time>
      <span className="wrap">{props.explanation.text}</span>
    </Button>
  ),
  (before, after) =>
    before.explanation === after.explanation && before.isSelected === after.isSelected,
);

function Filters(props: {
  explanations: readonly TimedExplanation[];
  filter: ExplanationFilter;
  onFilter: (filter: ExplanationFilter) => void;
}) {
  const { explanations, filter, onFilter } = props;
  const cluster = useView((view) => view.cluster);
  const uuids = [...new Set(explanations.map(({ uuid }) => uuid))].toSorted();
  return (
    <div className="feed-filters">
      <Select
        aria-label={explanationsText.kind}
        value={filter.kind ?? ""}
        onChoice={(kind) => onFilter({ ...filter, kind: kindOf(kind) })}
        options={[["", explanationsText.allKinds], ...Object.entries(explanationsText.kinds)]}
      />
      <Select
        aria-label={explanationsText.node}
        value={filter.uuid ?? ""}
        onChoice={(uuid) => onFilter({ ...filter, uuid: uuid === "" ? undefined : uuid })}
        options={[
          ["", explanationsText.allNodes],
          ...uuids.map((uuid) => [uuid, nodeLabel(cluster, uuid)] as const),
        ]}
      />
    </div>
  );
}

function kindOf(value: string): ExplainedKind | undefined {
  return Object.hasOwn(explanationsText.kinds, value) ? (value as ExplainedKind) : undefined;
}
