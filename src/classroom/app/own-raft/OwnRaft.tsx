/**
 * The screen that replays the tests of a student's own Raft, with ring, logs, findings and
 * timeline.
 */
import { useEffect, useLayoutEffect, useRef, useState } from "react";
import { type Instant, START } from "#viewer/core/base/index.ts";
import {
  type CheckedRuns,
  type TestRun,
  firstToShow,
  openingOf,
} from "#classroom/core/own-raft/index.ts";
import { useActions, useAppStore } from "#workbench/app/ui/page/index.ts";
import { PauseButton } from "../playground/Dock.tsx";
import { playgroundText } from "../playground/playground.text.ts";
import { OwnRaftBar } from "./OwnRaftBar.tsx";
import { RunScene } from "./RunScene.tsx";
import { EarlierNews, RunSentence } from "./RunSentence.tsx";
import { RunStrip } from "./RunStrip.tsx";
import { type CheckedRules, RunFindings } from "./RunFindings.tsx";
import { runsOf } from "./own-raft-runs.ts";
import { ownRaftText as text } from "./own-raft.text.ts";
import { useRunControls } from "./use-run-controls.ts";
import { setPictureColors } from "../picture/index.ts";
import "../lessons/lessons.css";
import "../playground/playground.css";
import "./own-raft.css";

setPictureColors();

export function OwnRaft() {
  const actions = useActions();
  const name = useAppStore((state) => state.session?.name);
  const checked = useAppStore(({ session }) => session && runsOf(session).checked);
  const isOpened = useAppStore((state) => state.hasShownFirstFinding);
  const isStageOnly = useAppStore((state) => state.stageOnly);

  useLayoutEffect(() => {
    if (name === undefined || isOpened) return;
    const first = firstToShow(checked?.runs ?? []);
    actions.seek(first === undefined ? START : openingOf(first));
    if (first !== undefined) actions.markFirstFindingShown();
  }, [actions, name, checked, isOpened]);

  return (
    <div className={`playground with-side own-raft${isStageOnly ? " stage-only" : ""}`}>
      {checked !== undefined && isOpened ? (
        <Runs checked={checked} />
      ) : (
        <>
          <OwnRaftBar runs={[]} run={undefined} />
          <main>
            <div className="playground-said line">
              <p role="status">{text.reading}</p>
            </div>
          </main>
        </>
      )}
    </div>
  );
}

function Runs({ checked: { runs, report } }: { checked: CheckedRuns }) {
  const actions = useActions();
  const at = useAppStore(({ session }) => session?.playheadTime() ?? START);
  const isPlaying = useAppStore(({ time }) => time?.playing === true);
  const run = runs.findLast(({ from }) => from <= at) ?? runs[0];
  const played = useRef(run);

  // Playing stops at the end of a test.
  useEffect(() => {
    const before = played.current;
    played.current = run;
    if (isPlaying && before && run && before.from < run.from) actions.seek(before.until);
  }, [actions, isPlaying, run]);

  if (run === undefined) return null;
  return (
    <>
      <OwnRaftBar runs={runs} run={run} />
      <Run key={run.from} {...{ run, at, isPlaying }} rules={report.rules} />
    </>
  );
}

function Run(props: { run: TestRun; at: Instant; isPlaying: boolean; rules: CheckedRules }) {
  const { run, at, isPlaying } = props;
  const actions = useActions();
  const speed = useAppStore(({ time }) => time?.speed ?? 1);

  const [chosen, setChosen] = useState(() =>
    Math.max(
      0,
      run.findings.findIndex((each) => each.at === at),
    ),
  );

  const [isEarlier, setEarlier] = useState(false);
  const toFinding = (by: number): void => {
    const next = (chosen + by + run.findings.length) % run.findings.length;
    const finding = run.findings[next];
    if (finding === undefined) return;
    setChosen(next);
    setEarlier(false);
    actions.seek(finding.at);
  };

  const toggle = useRunControls(run, toFinding);
  const { proof = [], at: foundAt } = run.findings[chosen] ?? {};
  const isAtProof = !isPlaying && (at === foundAt || proof.some((each) => each.at === at));

  return (
    <main>
      <RunSentence {...{ run, at, isPlaying, isEarlier }} onEarlier={setEarlier} />
      <RunScene run={run} at={at} proof={isAtProof ? proof : []} />
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls */}
      <section className="playground-side" aria-label={text.verdict} tabIndex={0}>
        {isEarlier ? (
          <EarlierNews run={run} at={at} />
        ) : (
          <RunFindings {...{ run, at, chosen }} rules={props.rules} onFinding={toFinding} />
        )}
      </section>
      <div className="playground-dock">
        <div className="play-time line">
          <div className="run-play">
            <PauseButton isPlaying={isPlaying} onClick={toggle} />
            <span className="muted">
              {text.time(at, isPlaying ? 1 : 3)} {speed !== 1 && playgroundText.speed(speed)}
            </span>
          </div>
          <RunStrip run={run} at={at} />
        </div>
      </div>
    </main>
  );
}
