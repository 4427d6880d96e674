/**
 * Turns the demo's buttons into steps, for a simulated or a real cluster. The first press of a
 * button ends the script, and so does “Wait for clicker”.
 */
import type { DemoChoices, DemoCommand } from "#viewer/core/protocol/index.ts";
import { DEMO_ACTIONS, MEMBER_ACTIONS, STORY_ACTIONS } from "../http/demo-command.ts";
import type { DemoControls } from "../http/demo-requests.ts";
import { clusterPlan, retryPlan } from "./cluster-plans.ts";
import { hasOwnCut } from "./demo-network.ts";
import type { DemoCluster, DemoMember, DemoStep, ScriptLine } from "./demo-script.ts";
import { MEMBER_PLANS, linkPlan } from "./member-plans.ts";
import { type DemoPlan, isPossible, memberOf, refused } from "./plan.ts";

/** The cluster on which the buttons act. */
export interface DemoStage {
  cluster(): DemoCluster;
  perform(steps: readonly DemoStep[]): void;
}

const SCRIPTED_CRASH = "crashed by the demo’s script";
const END_OF_SCRIPT: DemoPlan = { steps: [], sentence: "The demo's script has ended." };
const NO_SUCH_MEMBER = refused("The demo runs no such member.");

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

  /**
   * Records that the user has killed or frozen a member from outside the page, and ends the script.
   */
  onInterference(node: number): void {
    this.#isScripted = false;
    this.#noteCrashes([{ type: "crash", node }], "user");
  }

  /**
   * A remark for a member that the script has crashed, so that nobody takes it for a real failure.
   */
  remarkOn(node: number): string | undefined {
    return this.#victims.has(node) ? SCRIPTED_CRASH : undefined;
  }

  controlsFor(stage: DemoStage): DemoControls {
    return {
      choices: () => this.#choices(stage.cluster()),
      perform: (command) => {
        const plan = this.#plan(command, stage.cluster());
        const isDone = plan === END_OF_SCRIPT || isPossible(plan);
        if (isDone) {
          this.#isScripted = false;
          stage.perform(this.#noteCrashes(plan.steps, "user"));
        }
        return { isDone, sentence: plan.sentence };
      },
    };
  }

  #choices(cluster: DemoCluster): DemoChoices {
    const { members, network } = cluster;
    const can = (command: DemoCommand): boolean => isPossible(this.#plan(command, cluster));

    return {
      possible: DEMO_ACTIONS.filter((action) => can({ action })),
      stories: STORY_ACTIONS.filter((action) => can({ action })),
      members: members.map(({ uuid }) => ({
        uuid,
        possible: MEMBER_ACTIONS.filter((action) => can({ action, member: uuid })),
      })),
      cutLinks: members.flatMap((one) =>
        members
          .filter(({ id }) => one.id < id && hasOwnCut(network, one.id, id))
          .map(({ uuid }) => [one.uuid, uuid] as const),
      ),
      lastCrashed: this.#lastCrashed(cluster)?.name,
    };
  }

  #plan(command: DemoCommand, cluster: DemoCluster): DemoPlan {
    if ("request" in command) return retryPlan(command.action, command.request, cluster);
    if (!("member" in command)) {
      if (command.action === "end-script") return END_OF_SCRIPT;
      return clusterPlan(command.action, cluster, this.#lastCrashed(cluster));
    }
    const member = cluster.members.find(({ uuid }) => uuid === command.member);
    if (member === undefined) return NO_SUCH_MEMBER;
    if (!("peer" in command)) return MEMBER_PLANS[command.action](member, cluster);
    const peer = cluster.members.find(({ uuid }) => uuid === command.peer);
    return peer === undefined ? NO_SUCH_MEMBER : linkPlan(command.action, member, peer, cluster);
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
