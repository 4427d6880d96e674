/**
 * Connections between members that a test cuts, as a network would: what is sent is held back until
 * the cut is over, and until then the other end does not learn that a connection was closed.
 */
import { type AddressInfo, type Socket, connect, createServer } from "node:net";
import { onTestFinished } from "vitest";

export interface Link {
  readonly port: number;
  /** Delivers what was held back. */
  readonly heal: () => void;
}

/** `greeting`: the beginning of what the client sent. `data`: what is to pass now. */
export type Passes = (greeting: string, isToServer: boolean, data?: Buffer) => boolean;

const GREETING = 4_096;

/** Leads to that port of this machine. `rewrite` may change what the server sends. */
export async function openLink(
  target: number,
  passes: Passes,
  rewrite = (response: Buffer): Buffer => response,
): Promise<Link> {
  const sockets = new Set<Socket>();
  let held: (() => void)[] = [];

  const server = createServer((client) => {
    const behind = connect(target, "127.0.0.1");
    let greeting = "";
    for (const [from, to, isToServer] of [
      [client, behind, true],
      [behind, client, false],
    ] as const) {
      /** Once something is held back, all that follows waits behind it. */
      let isHeld = false;
      const send = (action: () => void, data?: Buffer): void => {
        isHeld ||= !passes(greeting, isToServer, data);
        if (!isHeld) {
          action();
        } else {
          held.push(() => {
            isHeld = false;
            action();
          });
        }
      };

      sockets.add(from);
      from.on("error", () => {});

      from.on("data", (data: Buffer) => {
        if (isToServer && greeting.length < GREETING) greeting += data.toString("latin1");
        send(() => to.write(isToServer ? data : rewrite(data)), data);
      });

      from.on("close", () => {
        sockets.delete(from);
        send(() => to.destroy());
      });
    }
  });

  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const heal = (): void => {
    const actions = held;
    held = [];
    for (const action of actions) action();
  };

  onTestFinished(async () => {
    const closed = new Promise<void>((resolve) => server.close(() => resolve()));
    for (const socket of sockets) socket.destroy();
    await closed;
  });

  return { port: (server.address() as AddressInfo).port, heal };
}
