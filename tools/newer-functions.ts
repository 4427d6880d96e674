/**
 * Finds uses of web APIs that the oldest browsers lack. The compiler says which declaration a name
 * refers to, and that declaration links to MDN, whose data has the first version with it. The
 * language's own functions need no search: `lib` in tsconfig.json ends at ES2023.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { CompatData, CompatStatement, Identifier } from "@mdn/browser-compat-data/types";
import { API } from "typescript/sync";
import { OLDEST_BROWSERS } from "./oldest-browsers.ts";

export interface NewerFunction {
  readonly file: string;
  /** As in MDN's addresses: `Element/checkVisibility`. */
  readonly feature: string;
}

const MDN_LINK = /developer\.mozilla\.org\/docs\/Web\/API\/([\w/]+)\)/;

/** `config` is the absolute path of a tsconfig.json. */
export function findNewerFunctions(config: string): readonly NewerFunction[] {
  const features = newerFeatures();
  const names = new Set([...features].map((feature) => feature.replaceAll(/.*\/|_static$/g, "")));
  const compiler = new API();
  try {
    const project = compiler
      .createSnapshot({ openProjects: [config] })
      .getConfiguredProject(config);
    if (project === undefined) throw new Error(`The compiler can't open ${config}.`);

    const { checker, parsedCommandLine } = project;
    return parsedCommandLine.fileNames.flatMap((file) => {
      const words = [...readFileSync(file, "utf8").matchAll(/\w+/g)];
      const positions = words.filter(([word]) => names.has(word)).map(({ index }) => index);
      return [...new Set(checker.getSymbolAtPosition(file, positions))].flatMap((symbol) => {
        if (!symbol?.declarations.some(({ path }) => path.includes("/lib.dom."))) return [];
        const feature = MDN_LINK.exec(symbol.getDocumentationComment(checker))?.[1];
        return feature !== undefined && features.has(feature) ? [{ file, feature }] : [];
      });
    });
  } finally {
    compiler.close();
  }
}

/** All features that one of the oldest browsers lacks. */
export function newerFeatures(): ReadonlySet<string> {
  const { api } = createRequire(import.meta.url)("@mdn/browser-compat-data") as CompatData;
  const features = new Set<string>();
  for (const [name, { __compat: compat, ...members }] of Object.entries<Identifier>(api)) {
    // Global functions stand at the top of the data, but their pages belong to Window.
    if (isNewer(compat)) features.add(name).add(`Window/${name}`);
    for (const [member, { __compat: ofMember }] of Object.entries(members)) {
      if (isNewer(ofMember)) features.add(`${name}/${member}`);
    }
  }

  return features;
}

function isNewer(compat: CompatStatement | undefined): boolean {
  if (compat === undefined) return false;
  const { chrome, safari, safari_ios: ios } = compat.support;

  const hadIt = (support: typeof chrome, version: number): boolean =>
    [support ?? []]
      .flat()
      .some(({ version_added: added, prefix, alternative_name: alias, flags }) => {
        const isPlain = !prefix && !alias && !flags;
        return isPlain && added !== false && Number.parseFloat(added.replace("≤", "")) <= version;
      });

  const oldest = OLDEST_BROWSERS;
  return !(
    hadIt(chrome, oldest.chrome) &&
    hadIt(safari, oldest.safari) &&
    hadIt(ios, oldest.safari)
  );
}
