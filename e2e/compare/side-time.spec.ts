/** The time controls of two recordings side by side: keys, markers, steps between differences. */
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import {
  A,
  B,
  button,
  dialogOf,
  end,
  marked,
  open,
  pane,
  timeOf,
  verdict,
  AWAY,
  type Half,
  folded,
  halves,
} from "../support/side-by-side.ts";
import { speedValue } from "../support/find.ts";
import { timelineText, timeText } from "#workbench/app/timeline/time.text.ts";
import { sideBySideText } from "#workbench/app/compare/side-by-side/side-by-side.text.ts";
import { helpText } from "#workbench/app/help/help.text.ts";

test("each key of time goes where help says, with the focus beside the pictures or on one", async ({
  page,
  plain,
  clock,
}) => {
  await plain.open();
  await open(page, marked(A, [[3_000, "cut"]]), marked(B, [[3_000, "killed"]]));
  const at = timeOf(page, "A");
  const press = (key: string): Promise<void> => page.keyboard.press(key);
  await expect(button(page, "Play")).toBeFocused();
  await expect(end(page)).toBeVisible();
  await press("5");
  await expect(at).toHaveText("00:06.000");
  await press("ArrowLeft");
  await expect(at).toHaveText("00:01.000");
  await press("End");
  await expect(timeOf(page, "B")).toHaveText("00:10.000");
  await press("Home");
  await press("PageDown");
  await press("PageDown");
  await expect(at).toHaveText("00:04.000");
  await press(".");
  await expect(at).toHaveText("00:04.100");
  await press(",");
  await expect(at).toHaveText("00:04.000");

  // Backwards, slower, and forwards again.
  await clock.stop();
  await press("r");
  await expect(speedValue(dialogOf(page))).toHaveText("−1×");
  await press("<");
  await expect(speedValue(dialogOf(page))).toHaveText("−0.5×");
  await press("r");
  await expect(speedValue(dialogOf(page))).toHaveText("0.5×");
  await press(" ");

  // Space presses the button that has the focus, which paused it.
  await expect(button(page, "Play")).toBeVisible();
  await press("l");
  await expect(button(page, timeText.loop)).toHaveAttribute("aria-pressed", "true");
  await expect(button(page, "Pause")).toBeVisible();
  await press("l");
  await expect(button(page, timeText.loop)).toHaveAttribute("aria-pressed", "false");

  // On a picture the digits and arrows are those of the graph.
  await pane(page, "A").getByRole("application").focus();
  await press(" ");
  await expect(button(page, "Play")).toBeVisible();
  await button(page, "Play").press("5");
  await pane(page, "A").getByRole("application").focus();
  const there = "00:06.000";
  await expect(at).toHaveText(there);
  await press("0");
  await press("ArrowLeft");
  await expect(at).toHaveText(there);
  await press("PageUp");
  await expect(at).not.toHaveText(there);

  // In a field letters are written.
  await page.getByLabel(sideBySideText.shift).focus();
  const stood = await at.innerText();
  await press("5");
  await press("l");
  await expect(button(page, timeText.loop)).toHaveAttribute("aria-pressed", "false");
  await expect(at).toHaveText(stood);

  await test.step("the markers of both are told apart, and one's own are named", async () => {
    await button(page, "Play").focus();
    const marks = dialogOf(page).getByRole("group", { name: sideBySideText.markers });
    await expect(marks.getByRole("status")).toHaveText("2 markers");
    await page.keyboard.press("Home");
    await page.keyboard.press("]");
    await expect(marks.getByRole("status")).toHaveText("A cut");
    await expect(timeOf(page, "A")).toHaveText("00:03.000");
    await page.keyboard.press("]");
    await expect(marks.getByRole("status")).toHaveText("B killed");
    await expect(timeOf(page, "B")).toHaveText("00:03.000");
    await page.keyboard.press(".");
    await page.keyboard.press("m");
    await expect(marks.getByRole("status")).toHaveText("• Your marker");
    await marks.getByLabel(timelineText.markerName).fill("look here");
    await marks.getByRole("button", { name: sideBySideText.previousMarker }).click();
    await marks.getByRole("button", { name: sideBySideText.nextMarker }).click();
    await expect(marks.getByLabel(timelineText.markerName)).toHaveValue("look here");
    await expect(dialogOf(page).getByText(/^[AB•]$/)).toContainText(["A", "B", "•"]);
    expect(await axeFinds(page)).toEqual([]);
    await marks.getByRole("button", { name: timelineText.removeMarker }).click();
    await expect(marks.getByRole("status")).toHaveText("2 markers");
  });
});

test("to where they differ next and back, and help tells the keys", async ({ page, plain }) => {
  await plain.open();
  await open(page, A, B);
  const said = dialogOf(page).getByRole("group", { name: "Differences" }).getByRole("status");
  await expect(end(page)).toBeVisible();
  await page.keyboard.press("Home");
  await page.keyboard.press("n");
  await expect(said).toHaveText(
    "1 of 2: node-1: a follower in A, the leader in B; node-2: the leader in A, a follower in B.",
  );
  await expect(timeOf(page, "A")).toHaveText("00:04.000");
  await expect(verdict(page)).toContainText(
    "Different at this moment: node-2 leads in A, node-1 in B.",
  );
  await button(page, sideBySideText.nextDivergence).click();
  await expect(timeOf(page, "A")).toHaveText("00:08.000");
  await expect(said).toContainText("2 of 2: ");
  await expect(said).toContainText("node-3: a follower in A, the leader in B");
  await page.keyboard.press("n");
  await expect(said).toHaveText("None after this, of 2.");
  await page.keyboard.press("Shift+N");
  await expect(timeOf(page, "A")).toHaveText("00:04.000");
  await button(page, sideBySideText.previousDivergence).click();
  await expect(said).toHaveText("None before this, of 2.");

  // Elsewhere it is not said any more; shifted, they are compared anew.
  await page.keyboard.press("End");
  await expect(said).toHaveText("");
  await button(page, sideBySideText.later).click();
  await button(page, sideBySideText.previousDivergence).click();
  await expect(said).toContainText("2 of 2: ");
  await expect(timeOf(page, "A")).toHaveText("00:08.100");

  await test.step("help tells the keys of both while they are shown", async () => {
    await page.keyboard.press("?");
    const help = page.getByRole("dialog", { name: helpText.title });
    await expect(help.getByRole("heading", { name: "Two recordings side by side" })).toBeVisible();
    await expect(help).toContainText("To the next difference");
    const stood = await timeOf(page, "A").innerText();
    await page.keyboard.press("End");
    await expect(timeOf(page, "A")).toHaveText(stood);
    await page.keyboard.press("Escape");
    await expect(help).toBeHidden();
    await expect(dialogOf(page)).toBeVisible();
    await page.keyboard.press("End");
    await expect(timeOf(page, "A")).not.toHaveText(stood);
  });
});

test("on a phone both are seen, and each half says what its own recording does", async ({
  page,
  clock,
  plain,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ colorScheme: "dark" });
  await plain.open();

  // Around each change of either.
  const instants = [4_000, 7_000, 8_000, 9_500].flatMap((change) => [change - 1, change]);
  await open(
    page,
    marked(
      A,
      instants.map((at) => [at, "here"]),
    ),
    AWAY,
  );

  await expect(end(page)).toBeVisible();
  const a = await pane(page, "A").boundingBox();
  const b = await pane(page, "B").boundingBox();
  expect(b?.y).toBeGreaterThanOrEqual((a?.y ?? 0) + (a?.height ?? 0));
  expect((b?.y ?? 0) + (b?.height ?? 0)).toBeLessThan(844);
  await expect(button(page, "Play")).toBeInViewport({ ratio: 1 });
  expect(await dialogOf(page).evaluate(({ scrollWidth }) => scrollWidth)).toBeLessThanOrEqual(390);

  // B begins 2 s after A. In every frame the two are drawn at one instant, standing or playing.
  const expectOwn = ([first, second]: readonly [Half, Half]): void => {
    expect(first).toEqual({ at: first.at, ...folded(A, first.at) });
    expect(second).toEqual({ at: first.at - 2_000, ...folded(AWAY, first.at - 2_000) });
  };

  const seek = dialogOf(page).getByRole("slider", { name: sideBySideText.playhead });
  await seek.press("Home");

  for (const at of instants) {
    await seek.press("]");
    await expect(timeOf(page, "A")).toHaveText(`00:0${(at / 1_000).toFixed(3)}`);
    for (const both of await halves(page, 1)) expectOwn(both);
  }

  await page.getByRole("application", { name: "Cluster graph of A" }).press("ArrowRight");
  const selected = (letter: "A" | "B") =>
    pane(page, letter).getByRole("status").filter({ hasText: "selected" });
  await expect(selected("A")).toHaveText(/^A: node-\d selected, (leader|follower)$/);
  const [name] = /node-\d/.exec(await selected("A").innerText()) ?? [];
  await expect(selected("B")).toHaveText(new RegExp(`^B: ${name} selected, [a-z]+$`));
  expect(await axeFinds(page)).toEqual([]);

  await seek.press("3");
  await clock.stop();
  await button(page, "Play").click();
  const seen = await halves(page, 20, 250);
  expect(new Set(seen.map(([{ leads }]) => leads)).size, "the leader changes").toBe(2);
  for (const both of seen) expectOwn(both);
});
