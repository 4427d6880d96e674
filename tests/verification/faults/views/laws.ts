/** The laws that need the truth: other names, one more host or one more field make no answer false. */
import { type SeededRandom, seededRandom } from "../../../support/core/seeded-random.ts";
import { shuffled } from "../../laws/changes.ts";
import { mapMessages } from "../../laws/stream.ts";
import { CHOICES, meaningless } from "./habits.ts";
import { recordOf } from "./host-record.ts";
import { FALSEHOODS } from "./marks.ts";
import type { Judged } from "./score.ts";
import type { ViewRun } from "./view-run.ts";
import { type Watch, fromStart, isLate } from "./watches.ts";

export const VIEW_LAWS = ["other-names", "one-more-field", "one-more-host"] as const;

export interface ViewTrial {
  readonly law: (typeof VIEW_LAWS)[number];
  readonly original: Watch;
  readonly changed: Watch;
}

/** Names and fields are changed at one host and at all. The seed chooses the hosts. */
export function trialsOf(run: ViewRun, watches: readonly Watch[]): readonly ViewTrial[] {
  const random = seededRandom(run.seed);
  const whole = watches.filter((watch) => !isLate(watch));
  const single = random.oneOf(whole.filter(({ hosts }) => hosts.length === 1));
  const originals = [single, ...whole.filter(({ hosts }) => hosts.length > 1)];

  const trialsOn = (law: ViewTrial["law"], other: ViewRun | undefined): readonly ViewTrial[] =>
    other === undefined
      ? []
      : originals.map((original) => ({ law, original, changed: sameWatchOf(other, original) }));

  const more = shuffled(run.hosts, random)
    .slice(0, 2 + random.below(run.hosts.length - 2))
    .map((host) => recordOf(host));
  const fewer = more.toSpliced(random.below(more.length), 1);

  return [
    ...trialsOn("other-names", withOtherNames(run, random)),
    ...trialsOn("one-more-field", withMoreFields(run)),
    { law: "one-more-host", original: fromStart(run, fewer), changed: fromStart(run, more) },
  ];
}

/** The changed answers that are false where the original ones were not. */
export function madeFalse(
  original: readonly Judged[],
  changed: readonly Judged[],
): readonly Judged[] {
  const isFalse = ({ marks }: Judged): boolean => FALSEHOODS.some((each) => marks.includes(each));
  const keyOf = ({ at, marks }: Judged): string => `${at} ${marks.includes("reigns")}`;
  const known = new Set(original.filter(isFalse).map(keyOf));
  return changed.filter((each) => isFalse(each) && !known.has(keyOf(each)));
}

function sameWatchOf(run: ViewRun, watch: Watch): Watch {
  const hosts = watch.hosts.map(({ name }) =>
    recordOf(run.hosts.find((host) => host.name === name)!),
  );
  return { ...watch, run, hosts };
}

function withOtherNames(run: ViewRun, random: SeededRandom): ViewRun {
  const { habits, withHabits } = run;
  const names = random.oneOf(CHOICES.names.filter((each) => each !== habits?.names));
  if (habits && withHabits) return withHabits({ ...habits, names });

  const hosts = run.hosts.map(({ name, stream }) => ({
    name,
    stream: mapMessages(stream, (message) =>
      message.type === "event" ? { ...message, details: meaningless(message.details) } : message,
    ),
  }));

  return { ...run, hosts };
}

function withMoreFields({ habits, withHabits }: ViewRun): ViewRun | undefined {
  if (habits === undefined || habits.fields === "all") return undefined;
  return withHabits?.({ ...habits, fields: habits.fields === "none" ? "term" : "all" });
}
