/** The sequence diagram as tests use it. */
import type { Page } from "@playwright/test";
import type { Exporter } from "./exporter.ts";
import { expect } from "./fixtures.ts";
import { PageClock, later } from "./page-clock.ts";
import type { Raftglass } from "./raftglass.ts";
import { sequenceText } from "#workbench/app/sequence/sequence.text.ts";
import { viewSwitchText } from "#workbench/app/sequence/view-switch.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

/** The caption changes its count no more often than this. */
const COUNT_EVERY_MS = 300;

export function sequenceOf(page: Page) {
  const part = page.getByRole("region", { name: sequenceText.label, exact: true });
  const caption = part.getByRole("paragraph").filter({ hasText: /messages? in / });

  return {
    part,
    canvas: page.getByRole("application", { name: sequenceText.canvas }),
    fold: part.getByRole("checkbox", { name: sequenceText.fold }),
    search: part.getByRole("searchbox", { name: sequenceText.search }),
    async expectCaption(text: string): Promise<void> {
      await new PageClock(page).pass(COUNT_EVERY_MS);
      await expect(caption).toContainText(text);
    },
    said: part.getByRole("status").first(),
    card: part.getByRole("region", { name: sequenceText.selected }),
    choose: (view: string) =>
      page
        .getByRole("group", { name: viewSwitchText.view, exact: true })
        .getByRole("button", { name: view })
        .click(),
  };
}

/** Shows the sequence instead of the graph, with these messages. The clock stands: they stay. */
export async function sequenceWith(
  raftglass: Raftglass,
  exporter: Exporter,
  ...messages: readonly string[]
): Promise<ReturnType<typeof sequenceOf>> {
  const { page } = raftglass;
  await raftglass.open(exporter.address);
  await expect(raftglass.badge).toHaveText("live");
  await new PageClock(page).stop();
  const before = await raftglass.records();
  exporter.send(...messages.flatMap((message) => [later(100), message]), later(200));
  await expect.poll(() => raftglass.records()).toBeGreaterThanOrEqual(before + messages.length);
  await raftglass.tab(pageText.panels.titles.nodes);
  const sequence = sequenceOf(page);
  await sequence.choose(viewSwitchText.viewModes.diagram);

  return sequence;
}
