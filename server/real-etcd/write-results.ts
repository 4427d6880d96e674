/** Words the results of the user's last writes, for `writes` in the demo's choices. */
import type { Result } from "../../src/core/base/index.ts";
import type { DemoWrite } from "../../src/core/stream/protocol/index.ts";
import type { CallFailure } from "./member-client.ts";
import type { Attempt } from "./serial-numbers.ts";

const WRITES_KEPT = 16;

export class WriteResults {
  writes: readonly DemoWrite[] = [];

  /** Without a result, the client still waits. */
  note({ id, key, value }: Attempt, member: string, result?: Result<unknown, CallFailure>): void {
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

/** A client that gets no answer can't know what became of its write. */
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
