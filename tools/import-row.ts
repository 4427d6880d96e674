/** The type of a row of the import table, and a short form for its folders. */

export interface Row {
  /** The folders whose index.ts it may import, beside its own files. */
  readonly folders: readonly string[];
  /** The folders of which it may import types and nothing else. */
  readonly types?: readonly string[];
  /** The folders that it may only load later, by `import()`, and whose types it may use. */
  readonly later?: readonly string[];
  /** The packages it may import; `node:` stands for all of Node's own. */
  readonly packages?: readonly string[];
  /** Its subfolders in order. Each imports only earlier ones; its other files come after all. */
  readonly stages?: readonly string[];
  /** The row is for the files directly in the folder: every folder below has a row of its own. */
  readonly filesOnly?: true;
}

export type Table = Readonly<Record<string, Row>>;

/** Where each group of rooms lies. */
const GROUPS = {
  core: "src/core",
  stream: "src/core/stream",
  history: "src/core/history",
  picture: "src/core/picture",
  teach: "src/core/teach",
  app: "src/app",
  server: "server",
  verification: "verification",
} as const;

/** `rooms("core base logs", "app store")`: a group, then names in it. */
export function rooms(...lists: readonly `${keyof typeof GROUPS} ${string}`[]): readonly string[] {
  return lists.flatMap((list) => {
    const [group = "", ...names] = list.split(" ");
    return names.map((name) => `${GROUPS[group as keyof typeof GROUPS]}/${name}`);
  });
}
