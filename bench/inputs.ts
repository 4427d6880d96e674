/** Presses keys and buttons, one after the other, while the page is flooded. */
import type { BenchPage } from "./bench-page.ts";

export interface Inputs {
  /** Does one thing; each turn another. */
  readonly next: (step: number) => Promise<void>;
  readonly showTab: (name: string) => Promise<void>;
}

const TABS = ["events", "nodes", "protocol", "incidents"];
const ARROWS = [
  { key: "ArrowRight", code: "ArrowRight", windowsVirtualKeyCode: 39 },
  { key: "ArrowDown", code: "ArrowDown", windowsVirtualKeyCode: 40 },
];

interface Spot {
  readonly x: number;
  readonly y: number;
}

function middleOf(selector: string): Spot {
  const box = document.querySelector(selector)?.getBoundingClientRect();
  if (box === undefined) throw new Error(`The page has no ${selector}.`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

export async function inputs(page: BenchPage): Promise<Inputs> {
  await page.evaluate(() => {
    document.querySelector<HTMLElement>(".to-incidents")?.click();
    // Later pages of this browser are measured as a first visit finds them.
    localStorage.removeItem("raftglass.panel.live");
  });

  const tabs = new Map<string, Spot>();
  for (const name of TABS) tabs.set(name, await page.evaluate(middleOf, `[data-tab="${name}"]`));
  const stage = await page.evaluate(middleOf, "#graph");

  const press = async ({ x, y }: Spot): Promise<void> => {
    const button = { x, y, button: "left", clickCount: 1 };
    await page.send("Input.dispatchMouseEvent", { ...button, type: "mousePressed" });
    await page.send("Input.dispatchMouseEvent", { ...button, type: "mouseReleased" });
  };

  const strike = async (key: object): Promise<void> => {
    await page.send("Input.dispatchKeyEvent", { ...key, type: "rawKeyDown" });
    await page.send("Input.dispatchKeyEvent", { ...key, type: "keyUp" });
  };

  const showTab = async (name: string): Promise<void> => {
    const spot = tabs.get(name);
    if (spot !== undefined) await press(spot);
  };

  return {
    showTab,
    // A press on the stage, two keys that walk its nodes, then another panel.
    next: (step) => {
      const round = Math.floor(step / 4);
      if (step % 4 === 0) return press(stage);
      if (step % 4 < 3) return strike(ARROWS[(step % 4) - 1] ?? {});
      return showTab(TABS[round % TABS.length] ?? "");
    },
  };
}
