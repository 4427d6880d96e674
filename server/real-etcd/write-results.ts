/** Describes the results of the user's last writes, for the field `writes` of `DemoChoices`. */
import type { Result } from "../../src/core/base/index.ts";
import type { DemoWrite } from "../../src/core/stream/protocol/index.ts";
import type { CallFailure } from "./member-client.ts";
import type { WriteAttempt } from "./serial-numbers.ts";

const WRITES_KEPT = 16;

export class WriteResults {
  writes: readonly DemoWrite[] = [];

  /** Adds or updates a write. `result` is absent while the client is still waiting. */
  note(
    { id, key, value }: WriteAttempt,
    member: string,
    result?: Result<unknown, CallFailure>,
  ): void {
    const write = `${key} = ${value}`;
    const sentence = result
      ? resultSentence(write, member, result)
      : `${write} was sent to ${member}. No answer yet.`;

    const noted = {
      id,
      sentence,
      isPending: result === undefined,
      isCommitted: result?.ok === true,
    };

    this.writes = [...this.writes.filter((each) => each.id !== id), noted].slice(-WRITES_KEPT);
  }
}

/**
 * Describes a write as its client sees it. Without an answer, the client can't know the outcome.
 */
function resultSentence(
  write: string,
  member: string,
  result: Result<unknown, CallFailure>,
): string {
  if (result.ok) return `${write} is committed.`;
  const { kind, text } = result.error;
  if (kind === "refused") return `${write} was refused by ${member}: ${text}.`;
  const what = kind === "timeout" ? `timed out on ${member}` : `failed on ${member} (${text})`;
  return `${write} ${what}. The client can't tell whether it will commit.`;
}
