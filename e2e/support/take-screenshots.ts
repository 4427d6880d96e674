/**
 * `npm run verify -- screenshots`: takes a picture of the page in each state, into
 * dist/screenshots, where index.html shows them side by side. `-- -g "past"` takes some of them.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { expect, test } from "./fixtures.ts";
import { NAMES, STATES, nodesOf } from "./page-states.ts";
import type { Probe } from "./raftglass.ts";

declare const window: { readonly raftglass: Probe };

const FOLDER = "dist/screenshots";
const SIZES = {
  laptop: { width: 1_280, height: 720 },
  desk: { width: 1_920, height: 1_080 },
  tablet: { width: 768, height: 1_024 },
  phone: { width: 390, height: 844 },
} as const;

interface Shot {
  readonly state: keyof typeof STATES | "start";
  readonly size?: keyof typeof SIZES;
  readonly nodes?: number;
  readonly names?: keyof typeof NAMES;
  readonly isDark?: boolean;
}

const SHOTS: readonly Shot[] = [
  { state: "start" },
  { state: "start", size: "phone", isDark: true },
  ...(Object.keys(STATES) as (keyof typeof STATES)[]).map((state) => ({ state })),
  { state: "calm", isDark: true },
  { state: "no leader", isDark: true },
  { state: "past", isDark: true },
  ...[3, 9, 25, 60, 200].map((nodes) => ({ state: "calm" as const, nodes })),
  { state: "no leader", nodes: 25 },
  { state: "two leaders", nodes: 60, isDark: true },
  { state: "calm", names: "long" },
  { state: "calm", names: "long", nodes: 25 },
  { state: "calm", names: "foreign" },
  { state: "past", size: "desk" },
  { state: "no leader", size: "tablet" },
  { state: "calm", size: "phone" },
  { state: "no leader", size: "phone" },
  { state: "past", size: "phone" },
  { state: "calm", size: "phone", nodes: 25 },
  { state: "simulation", size: "phone" },
  { state: "sharing", size: "phone" },
];

const titleOf = ({ state, size, nodes, names, isDark = false }: Shot): string =>
  [state, nodes && `${nodes} nodes`, names && `${names} names`, size, isDark && "dark"]
    .filter(Boolean)
    .join(", ");
const fileOf = (shot: Shot): string => `${titleOf(shot).replaceAll(/[ ,]+/g, "-")}.png`;

const figures = SHOTS.map(
  (shot) => `<figure><img src="${fileOf(shot)}"><figcaption>${titleOf(shot)}</figcaption></figure>`,
);
mkdirSync(FOLDER, { recursive: true });
writeFileSync(
  `${FOLDER}/index.html`,
  `<!doctype html><meta charset="utf-8"><title>Raftglass, state by state</title>
<style>body{display:flex;flex-wrap:wrap;gap:24px;font:14px system-ui;background:#888}
figure{margin:0}img{height:480px}figcaption{font-weight:600}</style>
${figures.join("\n")}
`,
);

for (const shot of SHOTS) {
  test.describe(titleOf(shot), () => {
    test.use({
      viewport: SIZES[shot.size ?? "laptop"],
      colorScheme: shot.isDark === true ? "dark" : "light",
    });

    test("picture", async ({ page, raftglass, plain, exporter }) => {
      const nodes = nodesOf(shot.nodes ?? 5, shot.names && NAMES[shot.names]);
      // The plain server knows no exporter: there the page begins with its first one.
      const isPlain = ["start", "recording", "simulation"].includes(shot.state);
      const opened = { page, raftglass: isPlain ? plain : raftglass, exporter, nodes };
      if (shot.state === "start") {
        await plain.open();
      } else {
        await STATES[shot.state](opened);
      }

      // Until the names have found their places.
      let last = "";
      const isSettled = async (): Promise<boolean> => {
        const before = last;
        last = await page.evaluate(() => JSON.stringify(window.raftglass.names));
        return last === before;
      };

      await expect.poll(isSettled, { intervals: [800] }).toBe(true);
      await page.screenshot({ path: `${FOLDER}/${fileOf(shot)}` });
    });
  });
}
