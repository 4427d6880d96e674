/** Gives each distinct text a small number, up to a limit, so that events fit into typed arrays. */
export interface Interner {
  /** The text's number; undefined if the text is new and there is no room. */
  idOf(text: string): number | undefined;
  /** The number of a known text; never adds one. */
  find(text: string): number | undefined;
  textOf(id: number): string;
  readonly size: number;
}

interface Limit {
  readonly count: number;
  readonly characters: number;
  /** Texts that are accepted even when the table is full. */
  readonly reserved?: ReadonlySet<string>;
}

export function createInterner(limit: Limit): Interner {
  const ids = new Map<string, number>();
  const texts: string[] = [];
  let characters = 0;

  return {
    idOf(text) {
      const known = ids.get(text);
      if (known !== undefined) return known;
      const isFull = texts.length >= limit.count || characters + text.length > limit.characters;
      if (isFull && limit.reserved?.has(text) !== true) return undefined;
      const id = texts.length;
      ids.set(text, id);
      texts.push(text);
      characters += text.length;
      return id;
    },
    find: (text) => ids.get(text),
    textOf: (id) => texts[id] ?? "",
    get size() {
      return texts.length;
    },
  };
}
