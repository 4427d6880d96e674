/** Stands between NATS servers, so that one can be cut off while it goes on running. */
import { type Server, type Socket, connect, createServer } from "node:net";
import { onTestFinished } from "vitest";

/** A connection to a server's routes, through the proxy. */
interface ProxiedRoute {
  readonly target: string;
  /** The server that opened it, once it has said its name. */
  source: string | undefined;
  readonly ends: readonly [Socket, Socket];
}

export interface RouteProxy {
  /** Forwards what comes to `port` to that server's own port. */
  readonly forward: (target: string, port: number, ownPort: number) => Promise<void>;
  /** From now on nothing gets to that server or from it. Its connections stay open. */
  readonly cutOff: (name: string) => void;
  /** From now on nothing gets to that server, and all that it sends arrives. */
  readonly deafen: (name: string) => void;
  /** From now on nothing gets from that server, and all that it is sent arrives. */
  readonly mute: (name: string) => void;
  readonly reconnect: () => void;
}

/** Nothing gets from the server `from`, nor to the server `to`. */
interface Cut {
  readonly from?: string;
  readonly to?: string;
}

const NAME = /"server_name":"([^"]+)"/;

export function createRouteProxy(): RouteProxy {
  const routes = new Set<ProxiedRoute>();
  const servers: Server[] = [];
  let cut: Cut = {};

  const update = ({ source = "", target, ends: [near, far] }: ProxiedRoute): void => {
    for (const [end, from, to] of [
      [near, source, target],
      [far, target, source],
    ] as const) {
      if (from === cut.from || to === cut.to) {
        end.pause();
      } else {
        end.resume();
      }
    }
  };

  const setCut = (next: Cut): void => {
    cut = next;
    for (const route of routes) update(route);
  };

  const accept = (target: string, ownPort: number, near: Socket): void => {
    const far = connect(ownPort, "127.0.0.1");
    const route: ProxiedRoute = { target, source: undefined, ends: [near, far] };
    routes.add(route);

    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      from.on("data", (data: Buffer) => {
        if (from === near) route.source ??= NAME.exec(data.toString("latin1"))?.[1];
        to.write(data);
        update(route);
      });

      from.on("error", () => from.destroy());
      from.on("close", () => {
        routes.delete(route);
        to.destroy();
      });
    }

    update(route);
  };

  onTestFinished(() => {
    for (const { ends } of routes) for (const end of ends) end.destroy();
    for (const server of servers) server.close();
  });

  return {
    forward(target, port, ownPort) {
      const server = createServer((socket) => accept(target, ownPort, socket));
      servers.push(server);
      return new Promise((resolve) => void server.listen(port, "127.0.0.1", resolve));
    },
    cutOff: (name) => setCut({ from: name, to: name }),
    deafen: (name) => setCut({ to: name }),
    mute: (name) => setCut({ from: name }),
    reconnect: () => setCut({}),
  };
}
