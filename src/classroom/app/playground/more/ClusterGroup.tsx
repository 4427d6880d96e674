/** What can be done to the whole cluster, and the form that starts a new one. */
import {
  MAX_NODES,
  MAX_VOTERS,
  PACES,
  PACE_NAMES,
  checkSetup,
  setupOf,
} from "#classroom/core/simulation/index.ts";
import { Select } from "#workbench/app/ui/controls/index.ts";
import { useAppStore } from "#workbench/app/ui/page/index.ts";
import { useIsOffered } from "../../exercises/index.ts";
import { clusterText as text, runText } from "../../simulation.text.ts";
import { TimeoutForm } from "./TimeoutForm.tsx";
import { givenText } from "../given/given.text.ts";
import { BreakRule } from "./BreakRule.tsx";
import { CheckedForm, Choices, type MoreChoice } from "./Choices.tsx";
import { AllVotes } from "./ServerState.tsx";
import type { OpenSimulation } from "../use-simulation.ts";

const GIVEN_LOGS: MoreChoice = { label: givenText.open, hint: givenText.title, side: "given" };

export function ClusterGroup(open: OpenSimulation) {
  const { autopilot, setup } = open.simulation.state;
  const isOffered = useIsOffered();
  const isExercise = useAppStore((state) => state.exercise !== undefined);

  const switches = [
    [text.preVote, "pre-vote", setup.preVote],
    [text.checkQuorum, "check-quorum", setup.checkQuorum],
    [text.autopilot, "autopilot", autopilot],
    [
      { label: givenText.hold, hint: givenText.holdHint },
      "hold-timers",
      setup.holdsTimers === true,
    ],
  ] as const;

  const choices: readonly MoreChoice[] = [
    { ...text.votes, form: <AllVotes state={open.simulation.state} /> },
    { ...text.addVoter, action: { type: "add-voter" } },
    { ...text.addLearner, action: { type: "add-learner" } },
    { ...text.crashAll, action: { type: "big-outage" } },
    { ...text.restartAll, action: { type: "resume-all" } },
    { ...text.spreadTimers, action: { type: "spread-timers" } },
    { ...text.alignTimers, action: { type: "align-timers" } },
    { ...givenText.timeout, form: <TimeoutForm {...open} />, needs: "election-timeout" },
    { ...text.breakRule, form: <BreakRule {...open} />, needs: "break-rules" },
    ...(isExercise ? [] : [{ ...text.newCluster, form: <NewCluster {...open} /> }, GIVEN_LOGS]),
  ];

  return (
    <>
      <div className="checks row">
        {switches
          .filter(([, type]) => isOffered(type))
          .map(([{ label, hint }, type, isOn]) => (
            <label key={type} className="row" title={hint}>
              <input
                type="checkbox"
                checked={isOn}
                onChange={(event) => open.controls.act({ type, on: event.target.checked })}
              />
              {label}
            </label>
          ))}
      </div>
      <Choices choices={choices} controls={open.controls} />
    </>
  );
}

const NUMBERS = [
  ["voters", 1, MAX_VOTERS],
  ["learners", 0, MAX_NODES - 1],
  ["seed", 0, 4_294_967_295],
] as const;

function NewCluster({ simulation, controls }: OpenSimulation) {
  const { setup } = simulation.state;
  const paceNow = PACE_NAMES.find((name) => PACES[name].election === setup.pace.election);

  const check = ({ voters, learners, seed, pace }: Readonly<Record<string, unknown>>) => {
    const numbers = { voters: Number(voters), learners: Number(learners), seed: Number(seed) };
    return checkSetup(
      setupOf({ ...numbers, names: ["S1"], pace: PACE_NAMES.find((n) => n === pace) ?? "paper" }),
    );
  };

  return (
    <CheckedForm submit={runText.start} check={check} onChecked={(to) => controls.restart(to)}>
      {NUMBERS.map(([name, min, max]) => (
        <label key={name} className="setting">
          {runText[name]}
          <input
            className="field"
            type="number"
            {...{ name, min, max }}
            defaultValue={setup[name]}
          />
        </label>
      ))}
      <label className="setting">
        {runText.pace}
        <Select
          name="pace"
          defaultValue={paceNow ?? "paper"}
          options={PACE_NAMES.map((name) => [name, runText.paces[name]])}
        />
      </label>
    </CheckedForm>
  );
}
