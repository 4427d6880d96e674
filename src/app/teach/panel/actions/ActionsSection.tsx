/** The section with everything that can be done to a simulated cluster. */
import { ClusterActions } from "./ClusterActions.tsx";
import { InFlight } from "../messages/InFlight.tsx";
import { NetworkSettings } from "./NetworkSettings.tsx";
import { NodeActions } from "./NodeActions.tsx";
import { Partition } from "./Partition.tsx";
import type { OpenSimulation } from "../use-simulation.ts";

export function ActionsSection(open: OpenSimulation) {
  return (
    <>
      <NodeActions {...open} />
      <Partition {...open} />
      <ClusterActions {...open} />
      <NetworkSettings {...open} />
      <InFlight {...open} />
    </>
  );
}
