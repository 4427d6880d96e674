/** A reload while the command is stopped or slow, which the offline copy answers. */
import type { Page } from "@playwright/test";
import { lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { accessText } from "#workbench/app/access/access.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { Command } from "../support/command.ts";
import { pageServer } from "../support/embedding-page.ts";
import { summary } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { isStored } from "../support/offline-copy.ts";
import { UUIDS, event } from "../support/wire.ts";

test.use({ serviceWorkers: "allow", expected: /status of 401/ });
test.slow();

const NOT_RUNNING = "The raftglass command isn't running";

const commands: Command[] = [];
test.afterEach(async () => {
  delete process.env["RAFTGLASS_TOKEN"];
  await Promise.all(commands.splice(0).map((command) => command.stop("SIGKILL")));
});

/** Starts a command on free ports, or on those of an earlier one. */
async function start(words: readonly string[], earlier?: Command): Promise<Command> {
  const port = earlier ? new URL(earlier.page).port : 0;
  const exportPort = earlier?.exporter.split(":")[1] ?? 0;
  const command = await Command.start(...words, `--port=${port}`, `--export-port=${exportPort}`);
  commands.push(command);
  return command;
}

async function viewersLink({ bareAddress, token }: Command): Promise<string> {
  const answer = await fetch(`${bareAddress}?facts`, {
    headers: { Authorization: `Bearer ${token}` },
  });
  const { viewerToken } = (await answer.json()) as { viewerToken: string };
  return `${bareAddress}?token=${viewerToken}`;
}

async function enter(page: Page, asks: "first" | "again", link: string): Promise<void> {
  const dialog = page.getByRole("dialog", { name: accessText[asks].title });
  await dialog.getByRole("textbox").fill(link);
  await page.keyboard.press("Enter");
}

test("a demo's tab says that it has stopped, and goes on with its buttons", async ({
  page,
  context,
  raftglass,
}) => {
  const words = ["demo", "--no-chaos"];
  const demo = await start(words);
  await page.goto(demo.page);
  await isStored(page);
  await demo.stop();

  await page.reload();
  await expect(summary(page)).toContainText(NOT_RUNNING);
  await expect(raftglass.health).toContainText(/Last known.*node-1/);

  // A new tab gets the start page, and a link of another site still needs its click.
  const other = await context.newPage();
  await other.goto(demo.page);
  await expect(other.getByRole("heading", { name: pageText.name })).toBeVisible();
  const site = await pageServer();
  await other.goto(`http://localhost:${site.port}/`);
  await other.evaluate(
    (link) => location.assign(link),
    `${demo.bareAddress}?exporter=${demo.exporter}`,
  );
  await expect(other.getByRole("button", { name: "Connect", exact: true })).toBeVisible();
  const tags = other.locator("meta[name^=raftglass]");
  await expect(tags).toHaveAttribute("name", "raftglass-copy");
  await other.close();
  await site.close();

  await start(words, demo);
  await expect(raftglass.badge).toHaveText("live");
  await page
    .getByRole("button", { name: /^Crash/ })
    .first()
    .click();
  await expect(raftglass.health).toContainText("4 of 5");
});

for (const who of ["owner", "viewer"] as const) {
  test(`the ${who}'s tab keeps its session and token, and asks for a new one`, async ({
    page,
    raftglass,
    exporter,
  }) => {
    const words = ["relay", exporter.address];
    const linkOf = async (command: Command) =>
      who === "owner" ? command.page : viewersLink(command);
    const first = await start(words);
    await page.goto(await linkOf(first));
    await expect(raftglass.badge).toHaveText("live");
    exporter.send(event(UUIDS[0] ?? "", UUIDS[1] ?? "", "before the stop"));
    await isStored(page);

    const reloadWithout = async (command: Command): Promise<void> => {
      await command.stop();
      await page.reload();
      await expect(summary(page)).toContainText(NOT_RUNNING);
    };
    const expectSession = async (): Promise<void> => {
      await raftglass.tab(pageText.panels.titles.events);
      await expect(raftglass.feed.filter({ hasText: "before the stop" })).toHaveCount(1);
    };

    await reloadWithout(first);
    await reloadWithout(first);
    await expectSession();

    process.env["RAFTGLASS_TOKEN"] = first.token;
    const same = await start(words, first);
    await expect(raftglass.badge).toHaveText("live");
    await expect(page.getByRole("dialog")).toHaveCount(0);

    await reloadWithout(same);
    delete process.env["RAFTGLASS_TOKEN"];
    await enter(page, "again", await linkOf(await start(words, first)));
    await expect(raftglass.badge).toHaveText("live");
    await expectSession();
  });
}

test("served files wait for a slow server, and for a stopped one", async ({ page, context }) => {
  const words = ["samples/election"];
  const first = await start(words);
  const diagnosis = /etcd-b leads/;
  await page.goto(first.page);
  await isStored(page);

  first.signal("SIGSTOP");
  await page.reload();
  await expect(page.getByRole("alert")).toContainText("is slow to answer");
  // A lesson doesn't wait for the server.
  const lesson = await context.newPage();
  await lesson.goto(`${first.bareAddress}#lesson=election`);
  await expect(lesson.getByRole("region", { name: lessonText.label, exact: true })).toBeVisible();
  await lesson.close();
  first.signal("SIGCONT");
  await expect(page.getByText(diagnosis).first()).toBeVisible();
  await expect(page.getByRole("alert")).toHaveCount(0);

  await first.stop();
  await page.reload();
  await expect(page.getByRole("alert")).toContainText(NOT_RUNNING);
  const second = await start(words, first);
  await enter(page, "first", second.page);
  await expect(page.getByText(diagnosis).first()).toBeVisible();

  // The token of a new link outlasts a reload, although the server hasn't confirmed it yet.
  await second.stop();
  await page.goto("about:blank");
  const third = await start(words, first);
  third.signal("SIGSTOP");
  await page.goto(third.page);
  await expect(page.getByRole("alert")).toContainText("is slow to answer");
  await page.reload();
  await expect(page.getByRole("alert")).toContainText("is slow to answer");
  third.signal("SIGCONT");
  await expect(page.getByText(diagnosis).first()).toBeVisible();
});
