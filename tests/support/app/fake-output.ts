/** For tests: a file in memory that knows what would survive a crash. */
import type { RecordingOutput } from "#workbench/app/capture/file-output.ts";

export class FakeOutput implements RecordingOutput {
  readonly name = "fake.ndjson";
  where: RecordingOutput["where"] = "disk";
  limit = 1e9;
  text = "";
  /** What would survive a crash. */
  committed = "";
  isClosed = false;
  /** From now on the disk is full. */
  isFull = false;
  /** Writes wait for it. */
  slow: Promise<void> | undefined;

  async write(bytes: Uint8Array): Promise<void> {
    await this.slow;
    if (this.isFull) throw new Error("No space left on device.");
    this.text += new TextDecoder().decode(bytes);
  }

  commit(): Promise<void> {
    this.committed = this.text;
    return Promise.resolve();
  }

  close(): Promise<void> {
    this.isClosed = true;
    return this.commit();
  }
}
