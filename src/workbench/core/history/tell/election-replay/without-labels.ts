/** Words a replay's steps for an image that others will see: each message goes by its kind alone. */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import { shareKind } from "../../../stream/sharing/index.ts";
import type { Replay, ReplayStep } from "./replay.ts";
import { quote } from "./step-text.ts";

/** Returns a function that removes labels and unknown words from a step's messages and sentences. */
export const labelRemoverOf = memoizeWeak((replay: Replay): ((step: ReplayStep) => ReplayStep) => {
  const kinds = new Map<string, string>();
  const collect = ({ messages, parts = [] }: ReplayStep): void => {
    for (const { label, details } of messages) {
      const kind = quote(shareKind(details));
      kinds.set(quote(details), kind).set(quote(label ?? details), kind);
    }
    for (const part of parts) collect(part);
  };
  for (const step of replay.steps) collect(step);

  const reword = (text: string): string =>
    text.includes("“")
      ? [...kinds].reduce((rest, [sent, kind]) => rest.replaceAll(sent, () => kind), text)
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

/** Returns a message without its label, and without the unknown words of its kind. */
export function withoutLabel<
  Sent extends { readonly details: string; readonly label?: string | undefined },
>(sent: Sent): Sent {
  return { ...sent, details: shareKind(sent.details), label: undefined };
}
