/** The page of `raftglass demo` as a teacher uses it, and the four stories about clients. */
import { type Locator, type Page, expect } from "@playwright/test";
import { demoText } from "#workbench/app/demo/demo.text.ts";
import { Raftglass } from "./raftglass.ts";

/** On etcd a round of votes takes up to 10 s, and several in a row may be split. */
export const ELECTION = { timeout: 120_000 };

export class DemoStage {
  readonly page: Page;
  readonly raftglass: Raftglass;
  readonly buttons: Locator;
  readonly rows: Locator;
  readonly sentence: Locator;

  constructor(page: Page, address: string) {
    this.page = page;
    this.raftglass = new Raftglass(page, address);
    this.buttons = page.getByRole("group", { name: demoText.group });
    this.rows = page.locator(".request-table tbody tr");
    this.sentence = page.locator(".summary-text");
  }

  async open(): Promise<void> {
    await this.raftglass.open();
    await expect(this.buttons.getByRole("button", { name: "Write" })).toBeEnabled(ELECTION);
  }

  /** Any press ends the script, whose writes could otherwise be taken for those of a story. */
  async endScript(): Promise<void> {
    await this.press("Write");
    await expect(this.sentence).toContainText("is saved");
  }

  /** Presses a button, and then an item of its menu. */
  async press(button: string, item?: string): Promise<void> {
    await this.buttons.getByRole("button", { name: button }).click(ELECTION);
    if (item !== undefined) await this.page.getByRole("menuitem", { name: item }).click();
  }

  /** The number that each member's shape shows, or its label while the shape has votes. */
  async values(): Promise<Record<string, string>> {
    const values = await this.page.evaluate(() => {
      const labelled = Object.entries(window.raftglass.details).filter(([, text]) =>
        text.includes("x ="),
      );
      return { ...Object.fromEntries(labelled), ...window.raftglass.values };
    });
    return Object.fromEntries(
      Object.entries(values).map(([name, text]) => [name, /\d+/.exec(text)?.[0] ?? text]),
    );
  }

  async expectValue(value: string, members: number): Promise<void> {
    const all = async () => Object.values(await this.values());
    await expect.poll(all, ELECTION).toEqual(Array.from({ length: members }, () => value));
  }

  /** Makes a write by a press, and waits until its client is told this. */
  async write(told: string, button = "Write", item?: string) {
    const before = (await this.#writes()).map(({ value }) => Number(value));
    await this.press(button, item);

    const find = async () =>
      (await this.#writes()).findLast(
        ({ value, text }) => Number(value) > Math.max(...before) && text.includes(told),
      );

    await expect.poll(find, ELECTION).toBeDefined();
    const { member = "", value = "" } = (await find()) ?? {};
    const row = this.rows.filter({ hasText: new RegExp(`write x = ${value}(?!\\d)`) });
    return { member, value, row };
  }

  async #writes() {
    return (await this.rows.allInnerTexts()).flatMap((text) => {
      const [, member, value] = /^\s*(\S+): write x = (\d+)/.exec(text) ?? [];
      return member && value ? { member, value, text } : [];
    });
  }
}

/** A write without an answer commits after all, and its retry is applied once, or again. */
export async function playLateCommitAndRetry(stage: DemoStage): Promise<void> {
  const late = await stage.write("no answer", "More", "Crash followers and write");
  await expect(late.row).toContainText("not committed");
  await stage.press("Restart");
  await expect(late.row).toContainText(/no answer\s*committed: entry \d+/, ELECTION);
  await expect(stage.sentence).toContainText(`x = ${late.value} was committed after all`);
  await stage.expectValue(late.value, 3);

  const newer = await stage.write("saved");
  const retry = async (how: string): Promise<void> => {
    await late.row.getByRole("button", { name: "Retry" }).click();
    await stage.page.getByRole("menuitem", { name: how }).click();
  };

  await retry("With its serial number");
  await expect(stage.rows.last()).toContainText(/#\d+.*saved\s*skipped: entry \d+/);
  await expect(
    stage.page.getByRole("gridcell", { name: /serial number \d+, skipped/ }),
  ).toHaveCount(3);
  await stage.expectValue(newer.value, 3);
  await retry("Without its serial number");
  await expect(stage.rows.last()).toContainText(/saved\s*applied again/);
  await stage.expectValue(late.value, 3);
}

/** In one split, a local read is stale while a proper one waits, and a write is lost. */
export async function playStaleReadAndLoss(stage: DemoStage): Promise<void> {
  const { page, rows, sentence } = stage;
  const old = await stage.write("saved");
  await stage.expectValue(old.value, 5);
  const lost = await stage.write("no answer", "More", "Split and write");
  const successor = new RegExp(`(?!${lost.member})\\b(\\w+-\\d) (?:leads|can commit)`);
  // The header may change again between two looks, so the name comes from the look that finds it.
  let name: string | undefined;
  await expect(async () => {
    name = successor.exec(await stage.raftglass.health.innerText())?.[1];
    expect(name).toBeDefined();
  }).toPass(ELECTION);
  await stage.press("More", name);
  await expect(stage.buttons.getByRole("button", { name: "Deselect" })).toBeVisible();
  const newer = await stage.write("saved");
  await stage.press("Deselect");

  await stage.press("More", lost.member);
  await stage.press("Read", "Local read");
  await expect(rows.last()).toContainText(`x = ${old.value}stale: x was ${newer.value}`);
  await expect(sentence).toContainText(`${lost.member} answered with an old value.`);

  await expect
    .poll(() => stage.values())
    .toMatchObject({
      [lost.member]: old.value,
      [newer.member]: newer.value,
    });

  await stage.press("Read", "Ask the majority");
  await expect(rows.last()).toContainText(`${lost.member}: read x? no answer`);

  await stage.press("Heal");
  await stage.press("Deselect");
  await expect(lost.row).toContainText(/no answer\s*lost/, ELECTION);
  await stage.expectValue(newer.value, 5);

  await lost.row.getByRole("button", { name: "write" }).click();
  await expect(page).toHaveURL(/write=\d+-\d+&step=\d+-\w+/);
  await expect(page.locator(".step-sentence")).toContainText(lost.member);
  await page.keyboard.press("Home");
  await stage.expectValue(old.value, 5);
  await page.keyboard.press("End");
  await expect(page.locator(".step-sentence")).toContainText("The write is lost");
  await page.keyboard.press("Escape");
}
