/** Side by side: from links, while one is still being read, and of a great cluster. */
import { expect, test } from "../support/fixtures.ts";
import { httpServer, slowServer } from "../support/servers.ts";
import {
  B,
  button,
  pane,
  verdict,
  A,
  dialogOf,
  marked,
  putBeside,
  timeOf,
  open,
} from "../support/side-by-side.ts";
import { playButton, playhead, source } from "../support/find.ts";
import { cluster, state } from "../support/wire.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

// Chromium itself tells of what a server answers or keeps from us.
test.use({
  sinceStart: true,
  expected: /^(Access to fetch at |Failed to load resource: the server responded with)/,
});

test("a link opens both of this server, and its parameter goes with the comparison", async ({
  page,
  server,
}) => {
  const own = "recordings/five-nodes-three-crashes.ndjson";
  await page.goto(`${server.page}?recording=${own}&beside=${own}`);
  await expect(verdict(page)).toContainText("No difference at this moment.");
  await expect(pane(page, "B").getByRole("heading")).toContainText("five-nodes-three-crashes");
  await page.reload();
  await expect(verdict(page)).toContainText("No difference at this moment.");
  await page.keyboard.press("Escape");
  await expect(source(page)).toContainText(/five-nodes/);
  const { searchParams } = new URL(page.url());
  expect([searchParams.has("beside"), searchParams.get("recording")]).toEqual([false, own]);

  // Nothing had the focus before the comparison: what plays the one that is left has it now.
  await expect(playButton(page)).toBeFocused();
  await page.keyboard.press("Home");
  await expect(playhead(page)).toHaveText("00:00.000");

  await test.step("one on another server is asked about; what can't be had is named", async () => {
    const asked: string[] = [];
    const other = await httpServer(({ url = "" }, response) => {
      asked.push(url);
      response.setHeader("Access-Control-Allow-Origin", "*");
      response.writeHead(url === "/b.ndjson" ? 200 : 404).end(url === "/b.ndjson" ? B.buffer : "");
    });

    const link = (...seconds: readonly string[]): string => {
      const address = new URL(server.page);
      address.searchParams.set("recording", own);
      for (const second of seconds) address.searchParams.append("beside", second);
      return address.href;
    };

    const b = `http://127.0.0.1:${other.port}/b.ndjson`;
    await page.goto(link(b));
    const question = pane(page, "B").getByRole("heading", { name: "A link wants to open" });
    await expect(question).toContainText(b);
    expect(asked).toEqual([]);
    await button(page, "Not now").click();
    await expect(pane(page, "B").getByRole("button", { name: "Take the sample" })).toBeVisible();
    expect(asked).toEqual([]);

    await page.goto(link(b, own));
    await expect(pane(page, "B").getByRole("alert")).toContainText("no more than two can be");
    await button(page, "Open").click();
    await expect(pane(page, "B").getByRole("heading")).toContainText("b.ndjson");
    await expect(pane(page, "B").getByRole("alert")).toContainText("no more than two can be");
    expect(asked).toEqual(["/b.ndjson"]);

    // Agreed to in this tab: a reload is no new question.
    await page.reload();
    await expect(pane(page, "B").getByRole("heading")).toContainText("b.ndjson");

    await page.goto(link(`http://127.0.0.1:${other.port}/none.ndjson`));
    await button(page, "Open").click();
    await expect(pane(page, "B").getByRole("alert")).toContainText("answers with 404");
    await page.goto(link("javascript:alert(1)"));
    await expect(pane(page, "B").getByRole("alert")).toContainText("only http:// and https:// can");
    await other.close();
  });
});

test("what comes while the first one is read is compared, and its markers are shown", async ({
  page,
  plain,
}) => {
  const slow = await slowServer(
    marked(A, [
      [1_000, "early"],
      [9_000, "late"],
    ]).buffer.toString(),
  );

  await plain.open();
  await page.goto(`${page.url()}?recording=${encodeURIComponent(slow.url)}`);
  await page.getByRole("button", { name: "Open", exact: true }).click();
  await expect.poll(() => slow.answers.length).toBe(1);
  slow.half();
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveCount(5);
  await putBeside(page, B);
  const marks = dialogOf(page).getByRole("group", { name: "Markers" }).getByRole("status");
  await expect(marks).toHaveText("1 marker");
  const said = dialogOf(page).getByRole("group", { name: "Differences" }).getByRole("status");
  await page.keyboard.press("Home");
  await page.keyboard.press("n");
  await expect(said).toContainText("One recording is still loading");

  // Nobody has to ask again.
  slow.rest();
  await expect(said).toContainText("1 of 2: node-1: a follower in A, the leader in B");
  await expect(timeOf(page, "A")).toHaveText("00:04.000");
  await expect(marks).toHaveText("2 markers");
  await page.keyboard.press("]");
  await expect(marks).toHaveText("A late");
  await slow.close();
});

test("of a great cluster two hundred nodes are listed, and how many there are", async ({
  page,
  plain,
}) => {
  await plain.open();
  // The last ones are listed first.
  const nodes = cluster(250).map((node, index) => ({ ...node, uuid: `uuid-${index}` }));
  const text = `[0,${state(...nodes.toReversed())}]\n`;
  await open(page, { ...A, name: "great.ndjson", buffer: Buffer.from(text) });
  const listed = pane(page, "A").getByRole("list", { name: "Nodes of A" }).getByRole("listitem");
  await expect(listed).toHaveCount(201);
  await expect(listed.first()).toHaveText(/^node-51, follower/);
  await expect(listed.nth(199)).toHaveText(/^node-250, follower/);
  await expect(listed.last()).toHaveText("and 50 more");
});
