/** The APIs of browsers and Node that pure code may use: none has a clock or does I/O. */

declare class TextDecoder {
  constructor(label?: string, options?: { readonly ignoreBOM?: boolean });
  decode(bytes?: Uint8Array, options?: { readonly stream?: boolean }): string;
}

declare class TextEncoder {
  encode(text: string): Uint8Array;
}

interface ReadableStream<T> {
  getReader(): {
    read(): Promise<{ readonly done: boolean; readonly value?: T }>;
    cancel(): Promise<void>;
  };
}

interface WritableStream<T> {
  getWriter(): {
    write(piece: T): Promise<void>;
    close(): Promise<void>;
    abort(reason: unknown): Promise<void>;
  };
}
