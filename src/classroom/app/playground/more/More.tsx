/** Everything that can be done to a simulation beyond the dock, one group at a time. */
import { useState } from "react";
import { useAppStore } from "#workbench/app/ui/page/index.ts";
import { type IsOffered, useIsOffered } from "../../exercises/index.ts";
import { moreText as text } from "../../simulation.text.ts";
import { targetOf } from "../targets.ts";
import { ChosenMessage } from "./ChosenMessage.tsx";
import { ClusterGroup } from "./ClusterGroup.tsx";
import { NetworkGroup } from "./NetworkGroup.tsx";
import { RunGroup } from "./RunGroup.tsx";
import { ServerGroup } from "./ServerGroup.tsx";
import { useSimulation } from "../use-simulation.ts";

const GROUPS = ["server", "cluster", "network", "run"] as const;

export function More() {
  const open = useSimulation();
  const selected = useAppStore((appState) => appState.selected);
  const isExercise = useAppStore((appState) => appState.exercise !== undefined);
  const isOffered = useIsOffered();

  // Choosing a server opens its group.
  const [chosen, choose] = useState<{ group?: string; selected?: string | undefined }>();
  const group =
    chosen !== undefined && [undefined, chosen.selected].includes(selected)
      ? chosen.group
      : "server";
  if (open === undefined) return null;

  const { state, violation } = open.simulation;
  const server = targetOf(state, selected);

  const contents = {
    server: server && <ServerGroup {...open} server={server} />,
    cluster: <ClusterGroup {...open} />,
    network: <NetworkGroup {...open} />,
    run: <RunGroup {...open} />,
  };

  return (
    <section className="more" aria-label={text.label}>
      {violation !== undefined && <p className="problem">{text.violation(violation)}</p>}
      <ChosenMessage />
      {GROUPS.map((name) => (
        <details key={name} open={name === group}>
          <summary
            onClick={(event) => {
              event.preventDefault();
              choose({ selected, ...(name !== group && { group: name }) });
            }}
          >
            {text.groups[name]} {name === "server" && <bdi translate="no">{server?.name}</bdi>}
            {name !== group && (
              <span className="hint">
                {contentsOf(name, isOffered)}
                {name === "cluster" && !isExercise && text.outsideExercises}
              </span>
            )}
          </summary>
          {name === group && <div className="more-group">{contents[name]}</div>}
        </details>
      ))}
    </section>
  );
}

function contentsOf(group: (typeof GROUPS)[number], isOffered: IsOffered): string {
  const offered = text.contents[group].filter(([, needs]) => !needs || isOffered(needs));
  return offered.map(([words]) => words).join(", ");
}
