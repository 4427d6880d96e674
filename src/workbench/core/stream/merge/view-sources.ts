/** Lists the exporters for `ViewMerger`, and keeps each one's local view while it reconnects. */
import type { ViewSource, LocalView } from "../local-view/index.ts";
import type { ExporterStream } from "./exporter-stream.ts";

interface StreamSource extends ViewSource {
  /** The last connection on which the exporter has said something. */
  readonly stream: ExporterStream | undefined;
}

export class ViewSources {
  #byUrl = new Map<string, StreamSource>();

  /** `streams` are the present connections, whether they work or not. */
  update(streams: readonly ExporterStream[]): readonly ViewSource[] {
    this.#byUrl = new Map(streams.map((stream) => [stream.url, this.#sourceOf(stream)]));
    return [...this.#byUrl.values()];
  }

  streamOf(view: LocalView): ExporterStream | undefined {
    return [...this.#byUrl.values()].find((source) => source.view === view)?.stream;
  }

  #sourceOf(present: ExporterStream): StreamSource {
    const before = present.isAccepted ? undefined : this.#byUrl.get(present.url);
    const stream = present.isAccepted ? present : before?.stream;
    const stoppedAt = stream?.localView.hasStopped ? stream.localView.lastActiveAt : undefined;
    const lostAt = before?.lostAt ?? present.lostAt ?? stoppedAt;
    // An attempt that has hung ends as lost, which is no refusal.
    const hangs =
      stream === undefined &&
      (before?.hangs === true || (present.isSilent && lostAt === undefined));
    return { stream, view: stream?.localView, lostAt: hangs ? undefined : lostAt, hangs };
  }
}
