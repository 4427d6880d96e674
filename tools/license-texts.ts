/** Completes the list of bundled licences, for packages that lack the text of one. */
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

/** pako's licence file has only the MIT text. This notice opens its source files from zlib. */
const PAKO_ZLIB_NOTICE = `(The Zlib License, for the code that was ported from zlib)

(C) 1995-2013 Jean-loup Gailly and Mark Adler
(C) 2014-2017 Vitaly Puzrin and Andrey Tupitsin

This software is provided 'as-is', without any express or implied
warranty. In no event will the authors be held liable for any damages
arising from the use of this software.

Permission is granted to anyone to use this software for any purpose,
including commercial applications, and to alter it and redistribute it
freely, subject to the following restrictions:

1. The origin of this software must not be misrepresented; you must not
  claim that you wrote the original software. If you use this software
  in a product, an acknowledgment in the product documentation would be
  appreciated but is not required.
2. Altered source versions must be plainly marked as such, and must not be
  misrepresented as being the original software.
3. This notice may not be removed or altered from any source distribution.
`;
const PAKO_HEADING = /^## pako - .+\n/m;

/** `fileName` is the list that Vite writes. tools/pack-check.mjs fails if an entry stays empty. */
export function licenseTexts(fileName: string): Plugin {
  return {
    name: "raftglass-license-texts",
    generateBundle: {
      order: "post",
      handler(_, bundle) {
        const list = bundle[fileName];
        if (list?.type !== "asset") throw new Error(`The build has no ${fileName}.`);
        list.source = withZlibText(withMitTexts(Buffer.from(list.source).toString()));
      },
    },
  };
}

function withZlibText(list: string): string {
  return list.replace(PAKO_HEADING, (heading) => `${heading}\n${PAKO_ZLIB_NOTICE}`);
}

function withMitTexts(list: string): string {
  const ours = readFileSync(new URL("../LICENSE", import.meta.url), "utf8");
  const terms = ours.slice(ours.indexOf("Permission is hereby granted"));
  return list.replace(MIT_HEADING_WITHOUT_TEXT, (heading, name: string) => {
    const notice = MIT_NOTICES[name];
    return notice === undefined ? heading : `${heading}\n${notice}\n\n${terms}`;
  });
}
