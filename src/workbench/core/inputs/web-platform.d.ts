/** The APIs of browsers and Node that pure code may use: none has a clock or does I/O. */

declare class TextDecoder {
  constructor(label?: string, options?: { readonly ignoreBOM?: boolean; readonly fatal?: boolean });
  decode(bytes?: Uint8Array, options?: { readonly stream?: boolean }): string;
}

declare class TextEncoder {
  encode(text: string): Uint8Array;
}

declare function atob(base64: string): string;

declare namespace WebAssembly {
  type Module = object;
  interface WebAssemblyInstantiatedSource {
    readonly module: Module;
  }
  function instantiate(module: Module, imports: object): Promise<{ readonly exports: object }>;
}
