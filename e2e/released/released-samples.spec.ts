/** What only the page can open of the samples of 0.5.0, 0.8.0 and 0.9.0. */
import { readFileSync } from "node:fs";
import { captureText } from "#workbench/app/capture/capture.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { expect, test } from "../support/fixtures.ts";
import { storeSaved } from "../support/saved-sessions.ts";

function sample(name: string): string {
  return readFileSync(new URL(`../../tests/fixtures/released/${name}`, import.meta.url), "utf8");
}

function linkIn(name: string): string {
  const { search, hash } = new URL(sample(name));
  return search + hash;
}

for (const release of ["0.5.0", "0.8.0", "0.9.0"]) {
  test(`the saved session of ${release} opens whole`, async ({ page, plain }) => {
    await plain.open();
    const address = page.url();
    await page.addInitScript(() => localStorage.setItem("raftglass.panel.files", "true"));
    // The rows are stored under another name of the host, at which no page has made the database.
    const fresh = address.replace("127.0.0.1", "localhost");
    const rows = JSON.parse(sample(`${release}/saved-session.json`)) as object;
    await storeSaved(page, fresh, JSON.stringify({ ...rows, bookmark: null }));
    await page.goto(fresh);

    await page.getByRole("button", { name: captureText.lastSession.open, exact: true }).click();
    const cards = page.locator(".cards");
    await expect(cards.getByRole("button", { name: slowMotionText.watch })).toHaveCount(1);
    await expect(cards).toContainText("node-2");
    await expect(page.getByText(captureText.past.damaged)).toBeHidden();
  });

  test(`the settings and the answer of ${release} are kept`, async ({ page, plain }) => {
    const stored = JSON.parse(sample(`${release}/local-storage.json`)) as Record<string, string>;
    await page.addInitScript((entries) => {
      if (location.host) Object.assign(localStorage, entries);
    }, stored);

    await plain.open();
    const [recent = ""] = JSON.parse(stored["raftglass.recent"]!) as string[];
    await expect(page.locator(".recent-open")).toContainText(new URL(recent).host);
    await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");

    await page.goto("about:blank");
    await plain.visit("#lesson=election/votes/question");
    await expect(page.getByRole("radio", { checked: true })).toHaveAccessibleName(/3 votes/);
  });
}

test("the links of 0.5.0 open at their steps", async ({ page, plain }) => {
  const sentence = page.locator(".step-sentence");
  await plain.visit(linkIn("0.5.0/link-election-step.txt"));
  await expect(sentence).toContainText(/etcd-3 .*vote.* etcd-2/);

  await page.goto("about:blank");
  await plain.visit(linkIn("0.5.0/link-write-step.txt"));
  await expect(sentence).toContainText(/commit/);
});
