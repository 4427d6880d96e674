/** Tells the council which exporters are there, and keeps each one's evidence while it reconnects. */
import type { Seat, Witness } from "../witness/index.ts";
import type { ExporterStream } from "./exporter-stream.ts";

interface TakenSeat extends Seat {
  /** The last connection on which the exporter has said something. */
  readonly stream: ExporterStream | undefined;
}

export class Seats {
  #byUrl = new Map<string, TakenSeat>();

  /** `streams` are the present connections, whether they work or not. */
  update(streams: readonly ExporterStream[]): readonly Seat[] {
    this.#byUrl = new Map(streams.map((stream) => [stream.url, this.#seatOf(stream)]));
    return [...this.#byUrl.values()];
  }

  streamOf(witness: Witness): ExporterStream | undefined {
    return [...this.#byUrl.values()].find((seat) => seat.witness === witness)?.stream;
  }

  #seatOf(present: ExporterStream): TakenSeat {
    const before = present.isAccepted ? undefined : this.#byUrl.get(present.url);
    const stream = present.isAccepted ? present : before?.stream;
    const stoppedAt = stream?.witness.hasStopped ? stream.witness.spokeAt : undefined;
    const lostAt = before?.lostAt ?? present.lostAt ?? stoppedAt;
    // An attempt that has hung ends as lost, which is no refusal.
    const hangs =
      stream === undefined &&
      (before?.hangs === true || (present.isSilent && lostAt === undefined));
    return { stream, witness: stream?.witness, lostAt: hangs ? undefined : lostAt, hangs };
  }
}
