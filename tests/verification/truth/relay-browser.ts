/** Connects the page's real live source to a relay in memory. */
import type { RelayHub } from "#server/relay/relay-hub.ts";
import { PACKET_FORMAT } from "#server/relay/stream-format.ts";
import type { Source } from "#workbench/app/sources/index.ts";
import { liveSource, type Close } from "#viewer/app/socket/index.ts";
import { OwnDelay } from "#viewer/core/base/index.ts";
import { RELAY_PARAMETER, type StreamPosition } from "#viewer/core/relay/index.ts";
import type { WorldClock } from "./world-clock.ts";
import { RelayedSocket } from "#viewer/app/socket/relayed-socket.ts";
import type { SocketHandlers } from "#viewer/app/socket/environment.ts";

const nothing = (): void => undefined;

export class RelayBrowser {
  breakConnection = nothing;
  readonly #hub: RelayHub;
  readonly #clock: WorldClock;

  constructor(hub: RelayHub, clock: WorldClock) {
    this.#hub = hub;
    this.#clock = clock;
  }

  source(): Source {
    const now = (): number => this.#clock.now();
    const timer = (ms: number, fire: () => void): Close => this.#clock.after(ms, fire);

    return liveSource(`ws://localhost/?${RELAY_PARAMETER}`, {
      page: { protocol: "http:", hostname: "localhost" },
      now,
      sleeps: [],
      timer,
      delay: new OwnDelay(now),
      measureDelay: () => nothing,
      unixTime: now,
      random: () => 0.5,
      isOnline: () => true,
      isHidden: () => false,
      on: () => nothing,
      probe: (_url, answer) => timer(0, () => answer(true)),
      localNetworkPermission: (_target, answer) => timer(0, () => answer("granted")),
      openSocket: (url, handlers, memory) => {
        const open = (_url: string, own: SocketHandlers): Close => this.#open(own, memory.position);
        return new RelayedSocket({ open, now, timer }, url, handlers, memory).close;
      },
    });
  }

  #open(handlers: SocketHandlers, since: StreamPosition | undefined): Close {
    const close = (code: number, closeText: string): void => {
      leave();
      handlers.onClose({ code, closeText, isClean: code !== 1006 });
    };

    const leave = (): void => {
      this.breakConnection = nothing;
      cancel();
    };

    let cancel = this.#clock.after(0, () => {
      handlers.onOpen();
      const send = (bytes: Buffer): void => handlers.onText(bytes.toString());
      const viewer = { bufferedAmount: 0, send, close, onDrain: nothing };
      cancel = this.#hub.join(viewer, PACKET_FORMAT, since);
      this.breakConnection = () => close(1006, "");
    });

    return leave;
  }
}
