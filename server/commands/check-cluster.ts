/** `raftglass check` of several exporters: each one's frames, and Raft's rules across all of them. */
import { type CheckReport, StreamCheck } from "#classroom/core/check/index.ts";
import { type Instant, type Result, fail, instant, ok } from "#viewer/core/base/index.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import { failureText } from "../diagnosis/sources/listen.ts";
import { NORMAL_CLOSURE } from "../exporter/close-codes.ts";
import { ClusterClient } from "../exporter/cluster-client.ts";
import { baseUrlOf } from "../exporter/connection-problem.ts";
import type { ExporterHandlers, RecorderHandlers } from "../exporter/exporter-client.ts";
import type { OpenFailure } from "../recording/input-files.ts";
import { systemClock } from "../shared/clock.ts";
import { type Io, untilStopped } from "../shared/io.ts";
import { FieldFindings } from "./check-fields.ts";

const now = (): Instant => instant(systemClock.now());

/** Listens for `seconds`, counted from the first message. */
export async function checkCluster(
  urls: readonly string[],
  seconds: number,
  io: Io,
): Promise<Result<CheckReport, OpenFailure>> {
  const check = new StreamCheck();
  const fields = new FieldFindings();
  check.onConnectionOpen(now());
  fields.begin(now());
  const over = new AbortController();
  const end = (): void => over.abort();
  let failure: string | undefined = "Stopped before it connected.";
  let cancelTimer = (): void => {};

  const client = new ClusterClient(urls, mergedHandlers(check, end), {
    tap: (url) => senderHandlers(baseUrlOf(url), check, fields),
    look: {
      timeoutMs: seconds * 1_000,
      onFound() {
        failure = undefined;
        cancelTimer = systemClock.after(seconds * 1_000, end);
      },
      onNone(problems) {
        failure = failureText(problems, urls.map(baseUrlOf).join(", "));
        end();
      },
    },
  });

  await Promise.race([untilStopped(io.stop), untilStopped(over.signal)]);
  cancelTimer();
  client.close();
  if (failure !== undefined) return fail({ sentence: failure });

  const notes = client.merged.length > 0 ? [client.viewNote, ...client.notes] : client.notes;
  for (const note of notes) io.err(note);
  return ok({ ...fields.addedTo(check.finish(now())), notes });
}

function mergedHandlers(check: StreamCheck, end: () => void): RecorderHandlers {
  return {
    onOpen() {},
    onText: (wire, time = now()) => check.addMergedFrame({ at: instant(time), wire }),
    // The sender's own handlers report these two.
    onBinary() {},
    onTooLong() {},
    onGap(time) {
      check.onConnectionLost(instant(time));
      check.onConnectionOpen(now());
    },
    onClose({ code }) {
      if (code !== NORMAL_CLOSURE) check.onConnectionLost(now());
      end();
    },
  };
}

function senderHandlers(
  sender: string,
  check: StreamCheck,
  fields: FieldFindings,
): ExporterHandlers {
  let isLost = false;
  return {
    onOpen() {
      isLost = false;
    },
    onText(wire) {
      const frame: Frame = { at: now(), wire };
      check.addSentFrame(frame, sender);
      fields.add(frame, sender);
    },
    onBinary: ({ length }) => check.addBinaryFrame(now(), length, sender),
    onTooLong: (limit) => check.addTooLongFrame(now(), limit, sender),
    onClose({ problem }) {
      if (!isLost) check.onSenderLost(now(), sender, problem.found);
      isLost = true;
    },
  };
}
