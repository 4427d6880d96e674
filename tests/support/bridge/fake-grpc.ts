/**
 * A fake gRPC server for tests of bridges, over real sockets. It passes other connections to its
 * port on to the HTTP server beside it, as etcd does.
 */
import { type AddressInfo, type Socket, connect, createServer } from "node:net";
import {
  type ConnectionInjector,
  Server,
  ServerCredentials,
  type ServerUnaryCall,
  type sendUnaryData,
} from "@grpc/grpc-js";
import { onTestFinished } from "vitest";

export interface FakeGrpcCall {
  readonly path: string;
  readonly message: Buffer;
  readonly token: string | undefined;
}

/** A message, or a status with its text. */
export type FakeGrpcReply = Buffer | { readonly code: number; readonly details: string };

export interface FakeGrpc {
  readonly url: string;
  /** How it answers from now on. */
  answer: (call: FakeGrpcCall) => FakeGrpcReply | "never";
  /** In order. */
  readonly asked: readonly FakeGrpcCall[];
  /** How many connections spoke gRPC so far. */
  readonly connections: () => number;
  /** Cuts all connections and listens no more. */
  readonly close: () => Promise<void>;
}

export interface FakeGrpcOptions {
  readonly paths: readonly string[];
  readonly answer: FakeGrpc["answer"];
  /** The URL of a server that speaks HTTP/1. */
  readonly beside?: string;
  /** 0 for any. */
  readonly port?: number;
}

/** Listens until the test is over. */
export async function fakeGrpc(options: FakeGrpcOptions): Promise<FakeGrpc> {
  const { paths, beside, port = 0 } = options;
  const asked: FakeGrpcCall[] = [];
  const sockets = new Set<Socket>();
  let connections = 0;
  const grpc = new Server();

  const handle = (path: string, call: ServerUnaryCall<Buffer, Buffer>): FakeGrpcReply | "never" => {
    const [token] = call.metadata.get("token");
    const question = { path, message: call.request, token: token?.toString() };
    asked.push(question);
    return fake.answer(question);
  };
  for (const path of paths) {
    const handler = (call: ServerUnaryCall<Buffer, Buffer>, reply: sendUnaryData<Buffer>): void => {
      const answer = handle(path, call);
      if (Buffer.isBuffer(answer)) {
        reply(null, answer);
      } else if (answer !== "never") {
        reply(answer);
      }
    };
    grpc.register(path, handler, same, same, "unary");
  }

  const injector: ConnectionInjector = grpc.createConnectionInjector(
    ServerCredentials.createInsecure(),
  );

  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on("error", () => {});

    socket.once("data", (first: Buffer) => {
      socket.pause();
      socket.unshift(first);

      if (first.toString("latin1").startsWith("PRI ")) {
        connections += 1;
        injector.injectConnection(socket);
      } else if (beside !== undefined) {
        pass(socket, Number(new URL(beside).port));
      } else {
        socket.destroy();
      }
    });
  });

  await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  const close = async (): Promise<void> => {
    const closed = new Promise<void>((resolve) => server.close(() => resolve()));
    for (const socket of sockets) socket.destroy();
    grpc.forceShutdown();
    await closed;
  };

  onTestFinished(close);
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { answer } = options;
  const fake: FakeGrpc = { url, answer, asked, connections: () => connections, close };

  return fake;
}

function same(bytes: Buffer): Buffer {
  return bytes;
}

function pass(socket: Socket, port: number): void {
  const other = connect(port, "127.0.0.1");
  other.on("error", () => socket.destroy());
  socket.on("close", () => other.destroy());
  socket.pipe(other);
  other.pipe(socket);
}
