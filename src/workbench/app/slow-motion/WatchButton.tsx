/** The buttons that start slow motion: for an election of the open source, and for the samples. */
import type { ComponentProps } from "react";
import { type Election, wasWatched } from "#workbench/core/history/explain/index.ts";
import { Button, ChoiceButton, Icon } from "../ui/controls/index.ts";
import { usePage, useSampled } from "../ui/page/index.ts";
import { type AppState, sessionHistory } from "../store/index.ts";
import { openSample } from "./replay-links.ts";
import {
  ELECTION_SAMPLE,
  LECTURE_SAMPLE,
  PARTITION_SAMPLE,
  type Sample,
  hasLecture,
} from "./samples.ts";
import { slowMotionText as text } from "./slow-motion.text.ts";
import { sessionElections, watchElection } from "./slow-motion.ts";

/**
 * The last election that had been won by the instant in view. It is undefined if a newer leader has
 * appeared since, whose election was not seen.
 */
export function latestElection({ session }: AppState): Election | undefined {
  if (session === undefined) return undefined;
  const now = session.playheadTime();
  const span = sessionElections(session).findLast(
    ({ winner, to = now }) => winner !== undefined && to <= now,
  );
  const { leaderships } = sessionHistory(session);
  const won = leaderships.findLast(({ uuid, begin }) => uuid === span?.winner && begin === span.to);

  const isOutdated = leaderships.some(({ uuid, term, begin, hasReturned }) => {
    if (won === undefined || begin <= won.begin || begin > now) return false;
    return term && won.term ? term > won.term : uuid !== won.uuid && hasReturned !== true;
  });

  return isOutdated ? undefined : span;
}

/** The election that a shared time range is about. Its button stays throughout the loop. */
export function sharedElection({ session }: AppState): Election | undefined {
  if (session?.recording?.loops !== true) return undefined;
  return sessionElections(session).findLast(
    (each) => each.winner !== undefined && wasWatched(each),
  );
}

const watchedElection = (state: AppState): Election | undefined =>
  latestElection(state) ?? sharedElection(state);
const hasElection = (state: AppState): boolean => watchedElection(state) !== undefined;
const clusterOf = (state: AppState): unknown => state.tableCluster;

/**
 * The button's label, and a short form for small windows. `short` must be part of `full`, which is
 * the button's accessible name.
 */
interface WatchLabel {
  readonly full: string;
  readonly short: string;
}

const WATCH: WatchLabel = { full: text.watch, short: text.name };

/** A button that replays the latest election. It is hidden if there is none. */
export function WatchButton({ label }: { label?: WatchLabel | undefined }) {
  const { store } = usePage();
  const isShown = useSampled(hasElection, Object.is, undefined, clusterOf);

  return (
    isShown && (
      <SlowMotionButton
        label={label}
        onClick={() => watchElection(store, watchedElection(store.getState()))}
      />
    )
  );
}

export function SlowMotionButton({
  label = WATCH,
  ...props
}: ComponentProps<"button"> & { label?: WatchLabel | undefined }) {
  return (
    <Button className="button primary watch-button" aria-label={label.full} {...props}>
      <Icon name="play" />
      <span className="watch-full">{label.full}</span>
      <span className="watch-short">{label.short}</span>
    </Button>
  );
}

/**
 * The buttons that open the sample recordings. `onOpen` is called first, so that a dialog with
 * these buttons can close.
 */
export function SampleButtons({ onOpen }: { onOpen?: () => void }) {
  const page = usePage();
  const open = (sample: Sample): void => {
    onOpen?.();
    void openSample(page, sample);
  };

  const lecture = hasLecture() ? [LECTURE_SAMPLE] : [];
  return [ELECTION_SAMPLE, PARTITION_SAMPLE, ...lecture].map((sample) => (
    <ChoiceButton
      key={sample.text.title}
      choice={sample.text}
      icon="play"
      onClick={() => open(sample)}
    />
  ));
}
