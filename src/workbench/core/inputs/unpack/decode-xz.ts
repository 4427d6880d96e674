/**
 * Decodes xz with XZ Embedded, which the package xz-decompress compiles to WebAssembly. The
 * package's stream class ignores all streams after the first, and deadlocks on an xz file inside
 * another. We therefore call its internals, which is why its version is pinned.
 */
import * as library from "xz-decompress";
import type { Decoder, DecoderStep } from "./decoder.ts";

interface XzExports {
  readonly memory: { readonly buffer: ArrayBuffer };
  readonly create_context: () => number;
  readonly destroy_context: (context: number) => void;
  readonly supply_input: (context: number, length: number) => void;
  readonly get_next_output: (context: number) => number;
}

interface XzLoader {
  readonly _getModuleInstance: () => Promise<void>;
  readonly _moduleInstance: { readonly exports: XzExports };
}

/** The 32-bit fields of a context: the size of its buffers, then a `struct xz_buf`. */
const FIELD = { size: 0, input: 1, used: 2, output: 4, written: 5 } as const;
/**
 * Maps `enum xz_ret` to a status. Unsupported are dictionaries above 64 MiB, and unknown checks and
 * filters. A code that is not listed means damaged data.
 */
const STATUS: Readonly<Record<number, DecoderStep["status"]>> = {
  0: "more",
  1: "end",
  2: "unsupported",
  3: "unsupported",
  4: "unsupported",
  6: "unsupported",
};

/** Creates a decoder with its own WebAssembly memory, which is garbage-collected with it. */
export async function createDecoder(): Promise<Decoder> {
  const loader = library.XzReadableStream as unknown as XzLoader;
  await loader["_getModuleInstance"]();
  const xz = loader["_moduleInstance"].exports;
  let context = xz.create_context();

  // Make a new view each time, because a view becomes invalid when the memory grows.
  const view = (): DataView => new DataView(xz.memory.buffer, context);
  const get = (field: number): number => view().getUint32(4 * field, true);

  return (input) => {
    const piece = input.subarray(0, get(FIELD.size));
    new Uint8Array(xz.memory.buffer).set(piece, get(FIELD.input));
    xz.supply_input(context, piece.length);
    view().setUint32(4 * FIELD.written, 0, true);
    const status = STATUS[xz.get_next_output(context)] ?? "damaged";
    const output = new Uint8Array(xz.memory.buffer, get(FIELD.output), get(FIELD.written)).slice();
    const used = get(FIELD.used);
    if (status === "end") {
      xz.destroy_context(context);
      context = xz.create_context();
    }

    return { used, output, status };
  };
}
