import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { usedBytes } from "#tests/support/core/used-bytes.ts";
import { namedBytes } from "./blob-bytes.ts";

const BYTES = new Uint8Array(11_000_000).map((_, at) => at % 251);

/** Gives the memory of each part back. Returns whether all came, and how much memory is left. */
async function readAll(): Promise<readonly [isSame: boolean, spare: number]> {
  const spare: ArrayBufferLike[] = [];
  const copies: Uint8Array[] = [];
  const file = namedBytes({ name: "a.log", data: new Blob([BYTES]) }, undefined, spare);
  for await (const part of file.bytes) {
    copies.push(part.slice());
    if (part.length > 2_000_000) spare.push(part.buffer);
  }
  return [Buffer.concat(copies).equals(BYTES), spare.length];
}

/** Like a file's stream, it gives fewer bytes than are asked for. */
function streamAs(type: "bytes" | undefined, lost = 0): void {
  vi.spyOn(Blob.prototype, "stream").mockImplementation(function (this: Blob) {
    let at = BYTES.length - this.size;
    const pull = (controller: ReadableByteStreamController): void => {
      const piece = BYTES.slice(at, Math.min(BYTES.length - lost, at + 300_000));
      at += 300_000;
      if (piece.length > 0) return controller.enqueue(piece);
      controller.close();
      controller.byobRequest?.respond(0);
    };
    return type === undefined ? new ReadableStream() : new ReadableStream({ type, pull });
  });
}

afterEach(() => void vi.restoreAllMocks());

it("reads a large file into the memory that was given back", async () => {
  streamAs("bytes");
  expect(await readAll()).toEqual([true, 0]);
});

it("keeps the stream alive while it waits for the disk", async () => {
  // A spy would keep the stream among its results.
  const real = Object.getOwnPropertyDescriptors(Blob.prototype).stream;
  const asked = new Promise<WeakRef<object>>((resolve) => {
    Blob.prototype.stream = () =>
      new ReadableStream({ type: "bytes", pull: (own) => resolve(new WeakRef(own)) });
  });

  onTestFinished(() => void Object.defineProperty(Blob.prototype, "stream", real));
  void readAll();
  const controller = await asked;
  await new Promise((resolve) => setImmediate(resolve));
  usedBytes();
  expect(controller.deref()).toBeDefined();
});

it("reads it in slices where streams can't do that", async () => {
  streamAs(undefined);
  expect((await readAll())[0]).toBe(true);
});

it("fails if the file ends before its size", async () => {
  streamAs("bytes", 1);
  await expect(readAll()).rejects.toThrow("shorter");
});
