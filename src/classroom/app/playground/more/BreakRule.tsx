/** Switches off a rule of Raft, and searches for a run that violates a property because of it. */
import { create } from "zustand";
import { FAULTS, type Fault, type FaultId } from "#classroom/core/raft/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { brokenRulesText as text, propertyName } from "../../broken-rules.text.ts";
import type { HuntProgress, HuntResult, SimulationControls } from "../../simulation-view.ts";
import { reveal } from "./Choices.tsx";
import { Counterexample, openCounterexample } from "./Counterexample.tsx";
import { isSameRun } from "../is-same-run.ts";
import type { OpenSimulation } from "../use-simulation.ts";

export function BreakRule({ simulation, controls }: OpenSimulation) {
  const broken = simulation.state.brokenRules;
  const hunt = useHunts((state) => (state.controls === controls ? state.hunt : undefined));
  const breakOnly = (faults: readonly FaultId[]): void =>
    controls.act({ type: "break-rules", faults });

  const items = FAULTS.map((fault) => {
    const isBroken = broken.includes(fault.id);
    return (
      <li key={fault.id}>
        <details>
          <summary>
            {fault.title}
            <span className="hint">{isBroken ? text.isOff : propertyName(fault.violates)}</span>
          </summary>
          <p>{fault.sentence}</p>
          <p className="hint">{text.endangers(fault.violates) + requirementsOf(fault)}</p>
          <div className="buttons">
            <Button aria-pressed={isBroken} onClick={() => breakOnly(isBroken ? [] : [fault.id])}>
              {isBroken ? text.switchOn : text.switchOff}
            </Button>
            <Button onClick={() => startHunt(fault, controls)}>{text.search}</Button>
          </div>
        </details>
      </li>
    );
  });

  return (
    <>
      <p className="hint">{text.introduction}</p>
      {broken.length > 0 && <p className="problem">{text.switchedOff(broken)}</p>}
      {broken.length > 0 && <Button onClick={() => breakOnly([])}>{text.restore}</Button>}
      <div role="status">
        {hunt?.type === "ended" && <p className="problem small">{hunt.problem}</p>}
        {hunt?.type === "searching" && <Searching key={hunt.fault.id} hunt={hunt} />}
      </div>
      {hunt?.type === "found" && isSameRun(hunt.run, simulation.runText) && (
        <Counterexample found={hunt} simulation={simulation} controls={controls} />
      )}
      <ul className="more-list" aria-label={text.list}>
        {items}
      </ul>
    </>
  );
}

function requirementsOf({ requires }: Fault): string {
  if (requires === undefined) return "";
  const options = [
    requires.preVote && text.preVote,
    requires.checkQuorum && text.checkQuorum,
    requires.readOnly && text.readsByLease,
  ];
  return text.requires(options.filter((option) => typeof option === "string"));
}

function Searching({ hunt }: { hunt: Extract<Hunt, { type: "searching" }> }) {
  const { tried = 0, of = 1, isShortening = false } = hunt.progress ?? {};
  return (
    <div ref={reveal}>
      <p>{text[isShortening ? "shortening" : "searching"](hunt.fault.title, tried)}</p>
      <progress
        aria-label={text.searchProgress}
        max={of}
        value={isShortening ? undefined : tried}
      />
      <Button onClick={() => hunt.stop()}>{text.stopSearch}</Button>
    </div>
  );
}

type Hunt =
  | {
      readonly type: "searching";
      readonly fault: Fault;
      readonly progress: HuntProgress | undefined;
      readonly stop: () => void;
    }
  | { readonly type: "ended"; readonly problem: string }
  | ({ readonly type: "found"; readonly fault: Fault } & HuntResult);

/** The latest search for a violation. `controls` identifies the simulation that it belongs to. */
const useHunts = create<{ controls?: SimulationControls; hunt?: Hunt | undefined }>()(() => ({}));

function startHunt(fault: Fault, controls: SimulationControls): void {
  const { hunt: before } = useHunts.getState();
  if (before?.type === "searching") before.stop();
  const update = (hunt: Hunt | undefined): void => useHunts.setState({ controls, hunt });
  const end = (problem: string): void => update({ type: "ended", problem });

  const close = controls.hunt(fault, (event) => {
    if (event.type === "progress") {
      update({ type: "searching", fault, progress: event.progress, stop });
    } else if (event.type === "failed") {
      end(event.sentence);
    } else if (event.outcome === undefined) {
      end(text.notFound(fault.title, fault.violates));
    } else {
      update(open(fault, event.outcome, controls));
    }
  });

  const stop = (): void => {
    close();
    update(undefined);
  };

  update({ type: "searching", fault, progress: undefined, stop });
}

function open(fault: Fault, found: HuntResult, controls: SimulationControls): Hunt {
  const problem = openCounterexample(found, controls);
  return problem === undefined ? { type: "found", fault, ...found } : { type: "ended", problem };
}
