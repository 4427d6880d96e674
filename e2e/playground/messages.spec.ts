/** Close study in the playground: single messages, single links, and the leader's indexes. */
import { axeFinds } from "../support/axe.ts";
import { RUN as WITH_LEADER, more, moreButton, openGroup, tabTo } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import { fact } from "../support/find.ts";
import { messageText } from "#classroom/app/simulation.text.ts";

/** It ends while node-1's requests for votes are in flight. */
const RUN = "!2,('pace':'classroom'),!!500000,'time-out-now',1**,900000e";

test("keyboard alone: a message is opened, delayed and dropped", async ({ page, plain }) => {
  const { keyboard } = page;
  await plain.visit(`#run=${RUN}`);
  await openGroup(page, "network");
  const list = page.getByRole("list", { name: messageText.list });
  await expect(list.getByRole("listitem")).toHaveCount(4);
  await tabTo(page, list.getByRole("button", { name: "node-1 → node-3" }));
  await keyboard.press("Enter");
  const message = page.getByRole("region", { name: messageText.label });
  await expect(message).toBeInViewport();
  await expect(message.getByRole("heading")).toHaveText("node-1's RequestVote to node-3");
  await expect(fact(message, /^term$/)).toHaveText("1");
  const arrives = fact(message, messageText.arrives);
  const before = await arrives.innerText();
  await tabTo(page, message.getByRole("button", { name: messageText.delay }));
  await keyboard.press("Enter");
  await expect(arrives).not.toHaveText(before);
  await keyboard.press("Shift+Tab");
  await expect(message.getByRole("button", { name: messageText.drop })).toBeFocused();
  await keyboard.press("Enter");
  await expect(message).toContainText(messageText.dropped);
  await expect(list.getByRole("listitem")).toHaveCount(3);
  await message.getByRole("button", { name: messageText.close }).click();
  await expect(message).toHaveCount(0);

  await test.step("a right click opens a server's actions, or inspects a message", async () => {
    await page.getByRole("button", { name: "Choose node-4" }).click({ button: "right" });
    await expect(more(page).locator("details[open] > summary")).toHaveText("Server node-4");
    await moreButton(page).click();
    await page.locator(".ring-picture .message").last().click({ button: "right" });
    await expect(fact(message, /^Kind$/)).toHaveText("RequestVote");
  });

  await test.step("I goes to the next message, and Delete drops that one", async () => {
    await expect(page.locator(".message-heading")).toHaveCount(3);
    const heading = message.getByRole("heading");
    for (let presses = 0; presses < 2; presses += 1) {
      const shown = await heading.innerText();
      await keyboard.press("i");
      await expect(heading).not.toHaveText(shown);
    }

    const title = await heading.innerText();
    expect(await axeFinds(page)).toEqual([]);
    await keyboard.press("Delete");
    await expect(page.locator(".playground-said p")).toHaveText(`${title} was dropped.`);
  });
});

test("a link is selected by click or stroke, and then cut or mended", async ({ page, plain }) => {
  const { mouse, keyboard } = page;
  const sentence = page.locator(".playground-said p");

  // Nothing has been sent yet, so no message lies on a link.
  await plain.visit("#run=!2,('pace':'classroom'),!*,1000e");
  const boxOf = (name: string) =>
    page.getByRole("button", { name: `Choose ${name}` }).boundingBox();
  const left = await boxOf("node-4");
  const right = await boxOf("node-3");
  if (left === null || right === null) throw new Error("The ring is not shown.");

  const x = (left.x + left.width + right.x) / 2;
  const y = left.y + left.height / 2;

  await test.step("neither clicking away nor dragging a server cuts anything", async () => {
    const chip = page.getByRole("button", { name: "Deselect" });
    await page.getByRole("button", { name: "Choose node-4" }).click();
    await expect(chip).toContainText("node-4");
    await mouse.click(x, y);
    await expect(chip).toBeHidden();
    await mouse.click(x, y);
    await expect(chip).toContainText("node-3 ⇄ node-4");
    await chip.click();
    await mouse.move(left.x + left.width / 2, left.y + 5);
    await mouse.down();
    await mouse.move(x, y + 60, { steps: 3 });
    await mouse.up();
    await expect(page.getByRole("button", { name: "Heal" })).toBeDisabled();
  });

  for (const [at, words] of [
    [x, "between node-3 and node-4 was cut."],
    [x, "between node-3 and node-4 was mended."],
    [right.x - 12, "from node-4 to node-3 was cut, but not"],
    [x, "from node-4 to node-3 was mended."],
  ] as const) {
    await mouse.click(at, y);
    await keyboard.press("x");
    await keyboard.press("Escape");
    await expect(sentence).toContainText(words);
  }

  await mouse.move(x, y - 25);
  await mouse.down();
  await mouse.move(x, y + 25, { steps: 2 });
  await mouse.up();
  await page.getByRole("button", { name: "Cut link" }).click();
  await expect(sentence).toHaveText("The link between node-3 and node-4 was cut.");
  await openGroup(page, "network");
  const way = page.getByRole("button", { name: "node-2 → node-1", exact: true });
  await way.focus();
  await keyboard.press("Enter");
  await expect(way).toHaveAttribute("aria-pressed", "true");
  await expect(page.locator(".cut-link")).toHaveCount(2);
  await expect(page.locator(".open-way")).toHaveCount(1);
  expect(await axeFinds(page)).toEqual([]);
});

test("N marks the leader's indexes, and ? begins with this screen", async ({ page, plain }) => {
  await plain.visit(`#run=${WITH_LEADER}`);
  await expect(page.getByRole("button", { name: "nextIndex", pressed: false })).toBeVisible();
  await page.keyboard.press("n");
  await expect(page.getByRole("img", { name: "nextIndex 3, matchIndex 2" })).toHaveCount(4);
  await expect(page.locator(".log-progress")).toHaveCount(8);
  await page.keyboard.press("?");
  await expect(page.locator("dialog h3").first()).toHaveText("In the playground");
});

test("Drop message says why a paused write's arrows can't be dropped yet", async ({
  page,
  plain,
}) => {
  await plain.visit("?rules#run=!2,('pace':'classroom'),!!0,'time-out-now',1**,5000000e");
  await page.getByRole("button", { name: /^Write/ }).click();
  await expect(page.locator(".unsent-messages")).toBeAttached();

  // Earlier messages are dropped first.
  await expect(async () => {
    await page.locator("[data-move=drop]").click();
    const said = await page.locator(".playground-said").innerText();
    expect(said).toContain("node-1 saves to its disk before it sends");
  }).toPass();
});
