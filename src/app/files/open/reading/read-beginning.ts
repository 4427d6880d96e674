/** Looks at the first lines of a stream, which can still be read from its beginning. */

const BEGINNING_BYTES = 65_536;
const LINE_END = 0x0a;

export interface BegunStream {
  /** At least its first line, or the first `BEGINNING_BYTES`, or all. */
  readonly beginning: string;
  readonly bytes: ReadableStream<Uint8Array<ArrayBuffer>>;
}

export async function readBeginning(
  stream: ReadableStream<Uint8Array<ArrayBuffer>>,
): Promise<BegunStream> {
  const reader = stream.getReader();
  const decoder = new TextDecoder();
  const pieces: Uint8Array<ArrayBuffer>[] = [];
  let beginning = "";
  let failure: { readonly error: unknown } | undefined;
  for (let length = 0; length < BEGINNING_BYTES;) {
    const next = await reader.read().catch((error: unknown) => {
      failure = { error };
      return { done: true as const, value: undefined };
    });
    if (next.done) break;
    pieces.push(next.value);
    length += next.value.length;
    beginning += decoder.decode(next.value, { stream: true });
    if (next.value.includes(LINE_END)) break;
  }
  const bytes = new ReadableStream<Uint8Array<ArrayBuffer>>(
    {
      async pull(control) {
        const piece = pieces.shift();
        if (piece !== undefined) return control.enqueue(piece);
        if (failure !== undefined) return control.error(failure.error);
        const { done, value } = await reader.read();
        if (done) control.close();
        else control.enqueue(value);
      },
      cancel: (reason) => reader.cancel(reason),
    },
    { highWaterMark: 0 },
  );
  return { beginning, bytes };
}
