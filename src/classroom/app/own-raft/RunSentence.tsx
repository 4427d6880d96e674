/** The sentence about what just happened in a test, and the list of earlier events. */
import { useState } from "react";
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type NodeNews,
  type TestRun,
  type TestStep,
  countUntil,
  lastUntil,
} from "#classroom/core/own-raft/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { useActions } from "#workbench/app/ui/page/index.ts";
import { playgroundText } from "../playground/playground.text.ts";
import { namesIn, ownRaftText as text, newsSentence, messageSentence } from "./own-raft.text.ts";

const EARLIER_LIMIT = 100;

export function RunSentence(props: {
  run: TestRun;
  at: Instant;
  isPlaying: boolean;
  isEarlier: boolean;
  onEarlier: (isOpen: boolean) => void;
}) {
  const { run, at, isPlaying, isEarlier } = props;
  const step = lastUntil(run.steps, at);
  const lead = lastUntil(run.leads, at);

  // While playing, the only news of the nodes is a new leader. Entries and votes come too fast to
  // read.
  const news = isPlaying
    ? lead && ({ ...lead, type: "role", status: "leader" } as const)
    : lastUntil(run.news, at);
  const latest = (news?.at ?? -1) > (step?.at ?? -1) ? news : step;
  const message = lastUntil(run.messages, at);

  // Describe a message if the user has paused exactly on it, and nothing else happened then.
  const isAtMessage = !isPlaying && message?.at === at && latest?.at !== at;
  const [what, more] = isAtMessage
    ? messageSentence(message, namesIn(run))
    : newsSentence(latest, namesIn(run));

  return (
    <div className="playground-said line">
      <p role="status">
        <b>{what}</b> <bdi>{more}</bdi>
      </p>
      <Button
        className="button quiet muted wide-only"
        aria-expanded={isEarlier}
        onClick={() => props.onEarlier(!isEarlier)}
      >
        {playgroundText.earlier}
      </Button>
    </div>
  );
}

/** Lists earlier events, newest first. Clicking one seeks to it, and leaves the list unchanged. */
export function EarlierNews({ run, at }: { run: TestRun; at: Instant }) {
  const actions = useActions();
  const [until, setUntil] = useState(at);

  const all = [run.news, run.steps]
    .flatMap((list): readonly (NodeNews | TestStep)[] => {
      const count = countUntil(list, until);
      return list.slice(Math.max(0, count - EARLIER_LIMIT), count);
    })
    .toSorted((a, b) => a.at - b.at)
    .slice(-EARLIER_LIMIT);
  if (at !== until && !all.some((news) => news.at === at)) setUntil(at);

  const items = all.map((news, index) => {
    const [what, more] = newsSentence(news, namesIn(run));
    return (
      // oxlint-disable-next-line react/no-array-index-key -- several can have one instant
      <li key={index} className={news.at === at ? "here" : ""}>
        <Button className="" onClick={() => actions.seek(news.at)}>
          <span className="muted">{text.time(news.at, 3)}</span>
          <span>
            <b>{what}</b> <bdi>{more}</bdi>
          </span>
        </Button>
      </li>
    );
  });

  return <ol className="earlier">{items.toReversed()}</ol>;
}
