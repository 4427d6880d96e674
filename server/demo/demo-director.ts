/** Turns the demo's buttons into steps, for a simulated or a real cluster. The first ends the script. */
import type { DemoAction, DemoWrite } from "../../src/core/stream/protocol/index.ts";
import { DEMO_ACTIONS, type DemoControls } from "../http/demo-requests.ts";
import {
  type DemoCluster,
  type DemoMember,
  type DemoStep,
  type ScriptLine,
  minorityOf,
  votersFromLeader,
  writeToLeaders,
} from "./demo-script.ts";

/** The cluster on which the buttons act. */
export interface DemoStage {
  cluster(): DemoCluster;
  perform(steps: readonly DemoStep[]): void;
  /** The last writes of the buttons, if a real client waits for their results. */
  writes?(): readonly DemoWrite[];
}

const SCRIPTED_CRASH = "crashed by the demo’s script";

export class DemoDirector {
  #isScripted = true;
  /** Every member that has crashed, the latest first. */
  #crashed: readonly number[] = [];
  /** The members that the script has crashed, and nobody has restarted since. */
  readonly #victims = new Set<number>();

  *untilFirstAction(script: Iterable<ScriptLine>): Iterable<ScriptLine> {
    for (const { atMs, steps } of script) {
      if (!this.#isScripted) return;
      yield {
        atMs,
        steps: (cluster) => (this.#isScripted ? this.#noteCrashes(steps(cluster), "script") : []),
      };
    }
  }

  /** The user has killed or frozen this member without the buttons. That ends the script too. */
  onInterference(node: number): void {
    this.#isScripted = false;
    this.#noteCrashes([{ type: "crash", node }], "user");
  }

  /** A remark for the state of a member that is down, so that a staged crash passes for no fault. */
  remarkOn(node: number): string | undefined {
    return this.#victims.has(node) ? SCRIPTED_CRASH : undefined;
  }

  controlsFor(stage: DemoStage): DemoControls {
    return {
      choices: () => {
        const cluster = stage.cluster();
        const plans = this.#plans(cluster);
        const possible = DEMO_ACTIONS.filter((action) => plans[action].length > 0);
        const writes = stage.writes?.();
        return {
          possible,
          lastCrashed: this.#lastCrashed(cluster)?.name,
          ...(writes && { writes }),
        };
      },
      perform: (action) => {
        const plan = this.#plans(stage.cluster())[action];
        if (plan.length === 0) return false;
        this.#isScripted = false;
        stage.perform(this.#noteCrashes(plan, "user"));
        return true;
      },
    };
  }

  /** An impossible action has an empty plan. */
  #plans(cluster: DemoCluster): Record<DemoAction, readonly DemoStep[]> {
    const { leader, isSplit } = cluster;
    const crashed = this.#lastCrashed(cluster);
    return {
      write: writeToLeaders(cluster),
      crash: leader === undefined ? [] : [{ type: "crash", node: leader }],
      restart: crashed ? [{ type: "restart", node: crashed.id }] : [],
      split: isSplit ? [] : cutOffLeader(cluster),
      heal: isSplit ? [{ type: "heal" }] : [],
    };
  }

  #lastCrashed(cluster: DemoCluster): DemoMember | undefined {
    return this.#crashed.map((id) => memberOf(cluster, id)).find((member) => member?.isDown);
  }

  #noteCrashes(steps: readonly DemoStep[], by: "script" | "user"): readonly DemoStep[] {
    for (const step of steps) {
      if (step.type === "resume-all") this.#victims.clear();
      if (step.type === "restart") this.#victims.delete(step.node);
      if (step.type !== "crash") continue;
      this.#crashed = [...new Set([step.node, ...this.#crashed])];
      if (by === "script") this.#victims.add(step.node);
    }
    return steps;
  }
}

function memberOf({ members }: DemoCluster, id: number): DemoMember | undefined {
  return members.find((member) => member.id === id);
}

/** One follower goes with the leader, if the other side can elect a leader without it. */
function cutOffLeader(cluster: DemoCluster): readonly DemoStep[] {
  const voters = votersFromLeader(cluster);
  if (voters.length < 2) return [];
  const running = voters.filter((id) => memberOf(cluster, id)?.isRunning);
  const spare = minorityOf(voters) - (voters.length - running.length);
  return [{ type: "partition", groups: [running.slice(0, spare >= 2 ? 2 : 1)] }];
}
