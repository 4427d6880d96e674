/** Words a replay's steps for an image that others will see: each message goes by its kind alone. */
import { memoizeWeak } from "../../../base/index.ts";
import type { Replay, ReplayStep } from "./replay.ts";
import { quote } from "./step-text.ts";

/** Returns a function that removes the labels from one of the replay's steps, and from its words. */
export const labelRemoverOf = memoizeWeak((replay: Replay): ((step: ReplayStep) => ReplayStep) => {
  const kinds = new Map<string, string>();
  const collect = ({ messages, parts = [] }: ReplayStep): void => {
    for (const { label, details } of messages) {
      if (label !== undefined) kinds.set(quote(label), quote(details));
    }
    for (const part of parts) collect(part);
  };
  for (const step of replay.steps) collect(step);

  const reword = (text: string): string =>
    text.includes("“")
      ? [...kinds].reduce((rest, [label, kind]) => rest.replaceAll(label, () => kind), text)
      : text;

  return memoizeWeak((step: ReplayStep): ReplayStep => ({
    ...step,
    label: reword(step.label),
    headline: reword(step.headline),
    explanation: reword(step.explanation),
    messages: step.messages.map(withoutLabel),
    requests: step.requests.map(withoutLabel),
  }));
});

export function withoutLabel<Sent extends { readonly label?: string | undefined }>(
  sent: Sent,
): Sent {
  return sent.label === undefined ? sent : { ...sent, label: undefined };
}
