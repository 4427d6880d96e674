/** The relay's connections to several exporters of one cluster, of which it passes one on. */
import { instant } from "../../src/core/base/index.ts";
import { Failover, type Handover, type LinkEvents } from "../../src/core/stream/failover/index.ts";
import type { ExporterLink } from "../../src/core/stream/relay/index.ts";
import { hideToken } from "../http/token.ts";
import { Upstream, type UpstreamDeps } from "./upstream.ts";

export type RelaySource = Pick<Upstream, keyof Upstream>;
type SharedDeps = Omit<UpstreamDeps, "url" | "loggedUrl">;

export function openUpstreams(urls: readonly string[], deps: SharedDeps): RelaySource {
  const [url = ""] = urls;
  if (urls.length > 1) return new Upstreams(urls, deps);
  return new Upstream({ ...deps, url, loggedUrl: hideToken(url) });
}

class Upstreams implements RelaySource {
  isOpen = false;
  connections = 0;
  longFrames = 0;
  /** Binary frames on connections that have been closed. */
  #earlierBinaryFrames = 0;
  readonly #deps: SharedDeps;
  readonly #failover: Failover;
  readonly #upstreams = new Map<string, Upstream>();

  constructor(urls: readonly string[], deps: SharedDeps) {
    this.#deps = deps;
    this.#failover = new Failover(urls[0] ?? "", {
      now: () => instant(deps.clock.now()),
      timer: (milliseconds, fire) => deps.clock.after(milliseconds, fire),
      connect: (url, events) => this.#connect(url, events),
      onFrame: ({ wire }) => deps.onFrame(Buffer.from(wire)),
      onSwitch: (handover) => this.#switch(handover),
    });
    this.#failover.setExporters(urls);
  }

  get #watched(): Upstream | undefined {
    return this.#upstreams.get(this.#failover.watched);
  }

  get binaryFrames(): number {
    const open = [...this.#upstreams.values()];
    return open.reduce((sum, { binaryFrames }) => sum + binaryFrames, this.#earlierBinaryFrames);
  }

  lastFrameAge(): number | undefined {
    return this.#watched?.lastFrameAge();
  }

  link(): ExporterLink {
    return this.#watched?.link() ?? { connected: false };
  }

  problem(): string | undefined {
    return this.#watched?.problem();
  }

  close(): void {
    this.#failover.close();
    this.isOpen = false;
  }

  #connect(url: string, events: LinkEvents): () => void {
    const deps = this.#deps;
    const isWatched = (): boolean => url === this.#failover.watched;
    const onLost = (): void => {
      events.onLost();
      if (isWatched()) this.#setOpen(false);
    };
    const upstream = new Upstream({
      ...deps,
      url,
      loggedUrl: hideToken(url),
      onFrame: (bytes) => events.onFrame({ at: instant(deps.clock.now()), wire: bytes.toString() }),
      onLeftOut: () => {
        this.longFrames += 1;
        if (isWatched()) deps.onLeftOut();
      },
      onConnected: () => {
        events.onOpen();
        if (isWatched()) this.#setOpen(true);
      },
      onLost,
      onNotReached: onLost,
    });
    this.#upstreams.set(url, upstream);
    return () => {
      this.#earlierBinaryFrames += upstream.binaryFrames;
      this.#upstreams.delete(url);
      upstream.close();
    };
  }

  #switch({ from, to, gapSince }: Handover): void {
    this.#deps.log.warn("exporter switched", { from: hideToken(from), to: hideToken(to) });
    if (gapSince !== undefined) this.#setOpen(false);
    if (this.isOpen) this.connections += 1;
    else this.#setOpen(true);
  }

  #setOpen(isOpen: boolean): void {
    if (isOpen === this.isOpen) return;
    this.isOpen = isOpen;
    if (!isOpen) return this.#deps.onLost();
    this.connections += 1;
    this.#deps.onConnected();
  }
}
