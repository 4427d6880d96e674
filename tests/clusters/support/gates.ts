/**
 * Gates before the ports of real servers, which a test closes: a port that refuses, while the
 * server behind it runs, and a member that sends to the others and hears nothing of them.
 */
import { type Server, type Socket, connect, createServer } from "node:net";
import { onTestFinished } from "vitest";
import { freePorts } from "./free-ports.ts";

export interface Gate {
  readonly port: number;
  /** Ends all connections and refuses new ones, until it is opened again. */
  readonly close: () => Promise<void>;
  readonly open: () => Promise<void>;
}

export interface GateOptions {
  readonly port: number;
  /** Asked for each piece of data: may it pass? Absent: all pass. */
  readonly passes?: (piece: GatePiece) => boolean;
}

interface GatePiece {
  /** The beginning of what the client sent. */
  readonly greeting: string;
  readonly isToServer: boolean;
}

/** Leads to that port of this machine. */
export async function openGate({ port: target, passes }: GateOptions): Promise<Gate> {
  const sockets = new Set<Socket>();
  let server: Server;
  const [port = 0] = await freePorts(1);

  const welcome = (client: Socket): void => {
    const behind = connect(target, "127.0.0.1");
    let greeting = "";
    for (const [from, to] of [
      [client, behind],
      [behind, client],
    ] as const) {
      sockets.add(from);
      from.on("error", () => {});

      from.on("close", () => {
        sockets.delete(from);
        to.destroy();
      });

      from.on("data", (data: Buffer) => {
        const isToServer = from === client;
        if (isToServer && greeting.length < GREETING) greeting += data.toString("latin1");
        if (passes?.({ greeting, isToServer }) !== false) to.write(data);
      });
    }
  };

  const open = async (): Promise<void> => {
    server = createServer(welcome);
    await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  };

  const close = async (): Promise<void> => {
    const closed = new Promise<void>((resolve) => server.close(() => resolve()));
    for (const socket of sockets) socket.destroy();
    await closed;
  };

  await open();
  onTestFinished(close);
  return { port, close, open };
}

const GREETING = 4_096;
