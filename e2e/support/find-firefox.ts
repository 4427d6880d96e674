/** The Firefox that `firefox.spec.ts` tests with; undefined on a machine that has none. */
import { existsSync } from "node:fs";

const PATHS = ["/usr/bin/firefox-esr", "/usr/bin/firefox"];

export const FIREFOX = process.env["RAFTGLASS_FIREFOX"] ?? PATHS.find((path) => existsSync(path));
