/**
 * Sends puts to etcd by gRPC, as `etcdctl` does. The JSON gateway would slow the members down, and
 * so flatter the proxy.
 */
import { type ClientHttp2Session, type IncomingHttpHeaders, connect } from "node:http2";

const PUT = {
  ":method": "POST",
  ":path": "/etcdserverpb.KV/Put",
  "content-type": "application/grpc",
  te: "trailers",
};

export class EtcdWriter {
  /** How many puts etcd has confirmed, and how many it has not. */
  confirmed = 0;
  failed = 0;
  readonly #session: ClientHttp2Session;

  constructor(url: string) {
    this.#session = connect(url);
  }

  /** Each client waits for its answer before its next put. Resolves with puts a second. */
  async load(puts: number, clients: number, value: string): Promise<number> {
    let left = puts;
    const write = async (): Promise<void> => {
      while (left > 0) {
        left -= 1;
        await this.put(`key-${left % 1_000}`, value);
      }
    };

    const { confirmed } = this;
    const began = performance.now();
    await Promise.all(Array.from({ length: clients }, write));
    return ((this.confirmed - confirmed) * 1_000) / (performance.now() - began);
  }

  put(key: string, value: string): Promise<void> {
    return new Promise((resolve, reject) => {
      let isConfirmed = false;
      const call = this.#session.request(PUT);
      call.on("trailers", (trailers: IncomingHttpHeaders) => {
        isConfirmed = trailers["grpc-status"] === "0";
      });
      call.on("error", reject);

      call.on("close", () => {
        if (isConfirmed) {
          this.confirmed += 1;
        } else {
          this.failed += 1;
        }
        resolve();
      });

      call.resume();
      call.end(putRequest(key, value));
    });
  }

  close(): void {
    this.#session.destroy();
  }
}

/** gRPC puts a flag for compression and a length before the protobuf message. */
function putRequest(key: string, value: string): Buffer {
  const request = Buffer.concat([Buffer.alloc(5), ...textField(1, key), ...textField(2, value)]);
  request.writeUInt32BE(request.length - 5, 1);
  return request;
}

function textField(number: number, text: string): readonly Buffer[] {
  const bytes = Buffer.from(text);
  const head = [number * 8 + 2];
  let { length } = bytes;
  for (; length >= 0x80; length >>= 7) head.push(0x80 | (length & 0x7f));
  return [Buffer.from([...head, length]), bytes];
}
