/** The ways into a simulation: from a live cluster, and by a link, which is the run itself. */
import { strip, toOperatorView, withLeader } from "../support/classroom.ts";
import { changeSource, playhead } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { hashOfRun } from "#workbench/app/browser/page-address.ts";
import { briskCluster } from "#classroom/core/exercises/index.ts";
import { encodeRun, seconds } from "#classroom/core/simulation/index.ts";

test.use({ hasTimeline: true });

test("a live cluster continues in the playground, with its names and its leader", async ({
  raftglass,
  exporter,
  plain,
}) => {
  await raftglass.show(exporter.address);
  const names = await raftglass.names.allInnerTexts();
  const leads = /\S+ leads/.exec(await raftglass.health.innerText())?.[0] ?? "nobody leads";

  // The connection stays open, and the test's clock halts while its exporter is silent.
  exporter.beat(500);
  await changeSource(raftglass.page);
  await raftglass.page.getByRole("button", { name: startText.change.playground }).click();
  await toOperatorView(raftglass.page);
  await expect(raftglass.badge).toHaveText(/^simulation$/i);
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.names).toHaveText(names);
  await expect(raftglass.health).toContainText(leads);

  await test.step("a broken link is refused in a sentence", async () => {
    await plain.open();
    await plain.page.goto(`${plain.page.url()}#run=(1,%22%3Cimg%20src%3Dx%3E`);
    await expect(plain.page.getByRole("alert")).toContainText("The link can't be opened.");
    await expect(plain.page.getByRole("button", { name: /Open the playground/ })).toBeVisible();
  });
});

const RUN = encodeRun({ setup: briskCluster(1), actions: [], until: seconds(2) });

for (const [kind, link] of [
  ["a run", hashOfRun(RUN)],
  ["an exercise", "#exercise=another-leader"],
] as const) {
  test(`a reload keeps the link to ${kind}, though the simulation is still loading`, async ({
    page,
    context,
    plain,
  }) => {
    const asked = Promise.withResolvers();
    await context.route(/\/worker-[^/]+\.js$/, asked.resolve, { times: 1 });
    await plain.visit(link);
    await asked.promise;
    await page.reload();

    await expect(page.getByRole("button", { name: "Choose S1" })).toBeVisible();
    expect(page.url()).toContain(link);
  });
}

test("paused, nothing is painted; a step changes the link, which shows the same again", async ({
  page,
  plain,
  another,
}) => {
  await withLeader(plain);
  await plain.idle();
  const painted = await plain.frames();
  await page.evaluate(async () => {
    for (let more = 20; more > 0; more -= 1) await new Promise(requestAnimationFrame);
  });
  expect(await plain.frames()).toBe(painted);
  await strip(page)
    .getByRole("button", { name: /^Next event/ })
    .click();
  await expect(page).toHaveURL(/,(?!20000000)\d+e$/);
  await plain.tab(pageText.panels.titles.nodes);

  await another.page.goto(page.url());
  await toOperatorView(another.page);
  await another.tab(pageText.panels.titles.nodes);
  await expect(another.health).toContainText("node-1 leads");
  await expect(playhead(another.page)).toHaveText(await playhead(page).innerText());
  await expect.poll(() => another.rows.allInnerTexts()).toEqual(await plain.rows.allInnerTexts());
  expect(another.page.url()).toBe(page.url());
});
