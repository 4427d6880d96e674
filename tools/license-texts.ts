/** Completes the list of bundled licences, for packages that come without a licence file. */
import { readFileSync } from "node:fs";
import type { Plugin } from "vite";

const LUKE_EDWARDS = "Copyright (c) Luke Edwards (https://lukeed.com)";
/** From each package's README, package.json or opening comment. */
const MIT_NOTICES: Readonly<Record<string, string>> = {
  "@polka/url": LUKE_EDWARDS,
  sirv: LUKE_EDWARDS,
  "xz-decompress": `By Tim Perry. Based on xzwasm, copyright (c) Steve Sanderson.
Contains walloc, copyright (c) 2020 Igalia, S.L., under the same licence,
and xz-embedded by Lasse Collin and Igor Pavlov, which is in the public domain.`,
};
const MIT_HEADING_WITHOUT_TEXT = /^## (\S+) - \S+ \(MIT\)\n(?=\n## |(?![^]))/gm;

/** `fileName` is the list that Vite writes. tools/pack-check.mjs fails if an entry stays empty. */
export function licenseTexts(fileName: string): Plugin {
  return {
    name: "raftglass-license-texts",
    generateBundle: {
      order: "post",
      handler(_, bundle) {
        const list = bundle[fileName];
        if (list?.type !== "asset") throw new Error(`The build has no ${fileName}.`);
        list.source = withMitTexts(Buffer.from(list.source).toString());
      },
    },
  };
}

function withMitTexts(list: string): string {
  const ours = readFileSync(new URL("../LICENSE", import.meta.url), "utf8");
  const terms = ours.slice(ours.indexOf("Permission is hereby granted"));
  return list.replace(MIT_HEADING_WITHOUT_TEXT, (heading, name: string) => {
    const notice = MIT_NOTICES[name];
    return notice === undefined ? heading : `${heading}\n${notice}\n\n${terms}`;
  });
}
