/** The four stories about a client, with half a minute of simulated time between the presses. */
import type { Page } from "@playwright/test";
import { actionText, requestTableText } from "#workbench/app/ui/actions/actions.text.ts";
import { axeFinds } from "../support/axe.ts";
import { begin, moreButton } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";

const press = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true }).first().click();

async function choose(page: Page, menu: string, action: keyof typeof actionText): Promise<void> {
  await press(page, menu);
  await page.getByRole("menuitem", { name: actionText[action].label }).click();
}

/** Plays on for at least 30 s, and pauses again. */
async function talk(page: Page): Promise<void> {
  const seconds = async () => Number.parseFloat(await page.locator(".play-clock").innerText());
  const from = await seconds();
  await press(page, "Play");
  await expect.poll(seconds, { intervals: [100] }).toBeGreaterThan(from + 30);
  await press(page, "Pause");
}

test("an answer leaves a server that crashes", async ({ page, plain }) => {
  await begin(plain);
  await press(page, "Write to S1");
  await expect(page.locator(".ring-client")).toContainText(/x = C.*saved/);
  await press(page, "Pause");
  for (const name of ["Crash S1", "Restart S1"]) {
    await press(page, name);
    await expect(page.locator(".ring-client")).toBeHidden();
  }
});

test("writes commit late, are retried and are lost, and a read is stale", async ({
  page,
  plain,
}) => {
  const sentence = page.locator(".playground-said p");
  const values = page.locator(".stored-value");
  const row = (asked: string) => page.getByRole("row", { name: asked }).last();
  await page.setViewportSize({ width: 1_280, height: 720 });
  await begin(plain);
  await expect(values).toHaveText(Array.from({ length: 5 }, () => "x = B"));
  await press(page, "Pause");
  for (let n = 0; n < 6; n += 1) await page.keyboard.press(">");

  await test.step("a write without an answer commits after all", async () => {
    for (const name of ["S3", "S4", "S5"]) {
      await press(page, `Choose ${name}`);
      await press(page, `Crash ${name}`);
    }

    await press(page, "Deselect S5");
    await press(page, "Write to S1");
    await expect(page.locator(".ring-client")).toContainText("x = C");
    await talk(page);
    await expect(row("write x = C")).toContainText(/no answer\s*not committed/);
    await expect(sentence).toContainText("The write x = C got no answer.");
    await expect(values).toHaveText(["x = B", "x = B"]);
    await press(page, "Restart S3");
    await talk(page);
    await expect(row("write x = C")).toContainText(/no answer\s*committed: entry 4/);
  });

  await test.step("its retry is applied again only without its serial number", async () => {
    await press(page, "Write to S1");
    for (const [action, happened, value] of [
      ["retry", "skipped: entry 6", "x = D"],
      ["retry-as-new", "applied again", "x = C"],
    ] as const) {
      await choose(page, "Retry x = C", action);
      await talk(page);
      await expect(row("retry x = C")).toContainText(happened);
      await expect(values).toHaveText([value, value, value]);
    }

    await expect(row("write x = C")).toContainText("#3");
    await expect(page.locator('.log-serial[data-serial="#3"]')).toHaveCount(6);
    await expect(page.locator(".entry-cell.skipped")).toHaveCount(3);
  });

  await test.step("a write to a leader that is cut off gets no answer", async () => {
    for (const name of ["Restart S4", "Restart S5", "Choose S1", "Cut off S1"]) {
      await press(page, name);
    }
    await talk(page);
    await press(page, "Write to S1");
    await talk(page);
    await expect(row("write x = E")).toContainText(/no answer\s*not committed/);
  });

  await test.step("there a local read is stale, and a proper one gets no answer", async () => {
    for (const name of ["Deselect S1", /^Write to S[2-5]/, "Choose S1"]) await press(page, name);
    await choose(page, "Read", "read");
    await expect(sentence).toContainText("The client asks S1 for x.");
    await talk(page);
    await expect(row("S1: read x")).toContainText(/no answer\s*it had no majority/);
    await choose(page, "Read", "local-read");
    await expect(sentence).toContainText("S1 answered with an old value.");
    await expect(row("local read x")).toContainText(/x = C\s*stale: x was F/);
  });

  await test.step("after the repair that write is lost", async () => {
    await press(page, "Reconnect S1");
    await talk(page);
    await expect(row("write x = E")).toContainText(/no answer\s*lost/);
  });

  expect(await axeFinds(page)).toEqual([]);

  await page.setViewportSize({ width: 390, height: 664 });
  await moreButton(page).click();
  await page.getByText(requestTableText.name).click();
  await expect(row("local read x")).toBeVisible();
});

test("every server has room for its client, also on a phone", async ({ page, plain }) => {
  await begin(plain);
  await press(page, "Pause");

  for (const size of [
    { width: 1_280, height: 720 },
    { width: 390, height: 664 },
  ]) {
    await page.setViewportSize(size);
    for (const name of ["S1", "S2", "S3", "S4", "S5"]) {
      await press(page, `Choose ${name}`);
      await press(page, `Write to ${name}`);
      await expect(page.locator(".playground-said p")).toContainText(name);
      await expect(page.locator(".ring-client")).toBeInViewport({ ratio: 1 });
    }
  }
});
