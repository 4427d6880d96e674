/**
 * Decodes zstd with the reference library, which the package zstddec compiles to WebAssembly. The
 * package's own loop can't wait for bytes, and never ends on damaged ones. We therefore call its
 * internals, which is why its version is pinned.
 */
import { ZSTDDecoder } from "zstddec/stream";
import type { Decoder, DecoderStep } from "./decoder.ts";

interface ZstdExports {
  readonly memory: { readonly buffer: ArrayBuffer };
  readonly malloc: (bytes: number) => number;
  readonly ZSTD_createDCtx: () => number;
  readonly ZSTD_decompressStream: (context: number, output: number, input: number) => number;
}

const BUFFER_BYTES = 131_072;
/** The offsets of the fields of a `ZSTD_inBuffer` or `ZSTD_outBuffer`. Our data follows them. */
const FIELD = { start: 0, size: 4, position: 8, bytes: 16 } as const;
/** The `ZSTD_ErrorCode`s for a window above 128 MiB, a missing dictionary and too little memory. */
const UNSUPPORTED = new Set([16, 32, 64]);

/** Makes `init` resolve to the module, which the package compiles only once. */
class ZstdLoader extends ZSTDDecoder {
  override _init({ module }: { readonly module: WebAssembly.Module }): WebAssembly.Module {
    return module;
  }
}

/** Creates a decoder with its own WebAssembly memory, which is garbage-collected with it. */
export async function createDecoder(): Promise<Decoder> {
  const module = await (new ZstdLoader().init() as unknown as Promise<WebAssembly.Module>);
  const imports = { env: { emscripten_notify_memory_growth: (): void => {} } };
  const { exports } = await WebAssembly.instantiate(module, imports);
  const zstd = exports as unknown as ZstdExports;
  const context = zstd.ZSTD_createDCtx();
  const from = zstd.malloc(FIELD.bytes + BUFFER_BYTES);
  const to = zstd.malloc(FIELD.bytes + BUFFER_BYTES);

  // Make a new view each time, because a view becomes invalid when the memory grows.
  const view = (): DataView => new DataView(zstd.memory.buffer);
  const reset = (buffer: number, size: number): void => {
    view().setUint32(buffer + FIELD.start, buffer + FIELD.bytes, true);
    view().setUint32(buffer + FIELD.size, size, true);
    view().setUint32(buffer + FIELD.position, 0, true);
  };

  return (input) => {
    const piece = input.subarray(0, BUFFER_BYTES);
    new Uint8Array(zstd.memory.buffer).set(piece, from + FIELD.bytes);
    reset(from, piece.length);
    reset(to, BUFFER_BYTES);
    const status = statusOf(zstd.ZSTD_decompressStream(context, to, from));
    const written = view().getUint32(to + FIELD.position, true);
    const output = new Uint8Array(zstd.memory.buffer, to + FIELD.bytes, written).slice();
    return { used: view().getUint32(from + FIELD.position, true), output, status };
  };
}

/** Interprets zstd's result: the number of bytes still needed, or a negated error code. */
function statusOf(result: number): DecoderStep["status"] {
  if (result >= 0) return result === 0 ? "end" : "more";
  return UNSUPPORTED.has(-result) ? "unsupported" : "damaged";
}
