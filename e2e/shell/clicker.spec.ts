/** A lecture in the projector view with a clicker's keys: the picture waits at elections and writes. */
import type { Page } from "@playwright/test";
import { afreshText } from "#workbench/app/afresh/afresh.text.ts";
import { demoText } from "#workbench/app/demo/demo.text.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { clickerText } from "#workbench/app/clicker/clicker.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { axeFinds } from "../support/axe.ts";
import { Command } from "../support/command.ts";
import { Elections } from "../support/elections.ts";
import type { Exporter } from "../support/exporter.ts";
import { expect, test } from "../support/fixtures.ts";
import { overflowOf } from "../support/overflow.ts";
import { later } from "../support/page-clock.ts";
import { node, nodechange, state } from "../support/wire.ts";

test.use({ viewport: { width: 1_280, height: 720 } });

const PFSD = "../lectures/pfsd-writes-and-restarts";
const ELECTION = "An election";
const WRITE = /^(Write [A-Z]|Entry \d+)$/;

class Hall {
  readonly #page: Page;
  readonly toggle;
  readonly dock;
  readonly next;
  readonly sentence;

  constructor(page: Page) {
    this.#page = page;
    this.toggle = page.getByRole("switch", { name: clickerText.name });
    this.dock = page.getByRole("region", { name: slowMotionText.name });
    this.next = page.locator(".next-stop");
    this.sentence = page.locator(".summary p");
  }

  async expectStop(title: string | RegExp, step: "first" | "last" = "first"): Promise<void> {
    await expect(this.dock.getByRole("heading")).toHaveText(title);
    await expect(this.dock.locator(`.pips > :${step}-child`)).toHaveClass("now");
  }

  /** Clicks from the first step of this stop to beyond its last. */
  async walk(title: string | RegExp, key = "PageDown", end = ""): Promise<void> {
    await expect(this.dock).toBeVisible();
    await this.#passReturns(key);
    await this.expectStop(title);
    await this.#expectLittleElse();
    while ((await this.dock.locator(".pips > .now:last-child").count()) === 0) {
      await this.#page.keyboard.press(key);
      await this.#expectLittleElse();
    }
    await expect(this.#page.locator(".step-sentence")).toContainText(end);
    await this.#page.keyboard.press(key);
    await this.#passReturns(key);
  }

  /** Clicks through the stops at members that return, which have tests of their own. */
  async #passReturns(key: string): Promise<void> {
    const heading = this.dock.getByRole("heading", { name: / returns$/ });
    const asks = this.dock.getByRole("heading", { name: "A question for the class" });
    while ((await heading.or(asks).count()) > 0) await this.#page.keyboard.press(key);
  }

  async elect(winner: string, key?: string): Promise<void> {
    await this.walk(ELECTION, key, `${winner} leads`);
  }

  async expectLive(sentence: string | RegExp): Promise<void> {
    await expect(this.dock).toHaveCount(0);
    await expect(this.sentence).toContainText(sentence);
    await expect(this.sentence).toHaveCSS("font-size", "30px");
    await this.#expectLittleElse();
  }

  /** Counts what is around the graph and the logs. The sentence has the rest of 40 words. */
  async #expectLittleElse(): Promise<void> {
    const controls = this.#page.locator("button, input, [role=slider]").filter({ visible: true });
    const cells = controls.and(this.#page.locator(".log-pane *"));
    expect((await controls.count()) - (await cells.count())).toBeLessThanOrEqual(8);
    const words = (await this.#page.locator("#dock").innerText()).match(/\S*\w\S*/g) ?? [];
    expect(words.length).toBeLessThanOrEqual(20);
  }
}

/** Sends the real lecture piece by piece, each up to a time of day. */
function pfsdLecture(exporter: Exporter): (until: string) => void {
  const { entries } = readRun(PFSD);
  exporter.greeting = [entries[0]?.text ?? ""];
  let sent = 1;

  return (until) => {
    for (const end = readRun(PFSD, until).entries.length; sent < end; sent += 1) {
      const [before, { at = 0, text = "" } = {}] = [entries[sent - 1], entries[sent]];
      exporter.send(later(at - (before?.at ?? 0)), text);
    }
  };
}

const linkTo = ({ address }: Exporter, projector = "projector=wait"): string =>
  `?${projector}&exporter=${encodeURIComponent(address)}`;

test("a clicker alone gives a lecture on five pfsd daemons", async ({
  page,
  raftglass,
  exporter,
  clock,
}) => {
  test.slow();
  const hall = new Hall(page);
  const sendUntil = pfsdLecture(exporter);
  await raftglass.visit(linkTo(exporter));
  await hall.expectLive("host-1 leads.");
  await clock.stop();
  const picture = await page.locator("#graph").boundingBox();

  sendUntil("21:04:12");
  await hall.expectStop(ELECTION);
  expect(await page.locator("#graph").boundingBox()).toEqual(picture);
  await hall.elect("host-4");
  await hall.expectLive("host-4 was elected");

  sendUntil("21:06:31");
  await hall.walk(WRITE, "ArrowRight");
  await hall.expectLive(/host-\d/);

  // Four elections follow freezes and cuts, and wait for each other and for two returns.
  sendUntil("21:11:02");
  await expect(hall.next).toHaveText("Next: host-4 returns (+4)");
  for (const winner of [5, 4, 5, 4]) await hall.elect(`host-${winner}`);
  await hall.expectLive("host-4");

  // The old leader's write waits behind the cut, before the others elect a new one.
  sendUntil("21:11:14");
  await expect(hall.next).toHaveText("Next: an election (+1)");
  await hall.walk("Entry 11");
  await expect(hall.next).toHaveText("Next: a write, entry 11");
  await hall.elect("host-3");
  await hall.walk(WRITE);
  await hall.expectLive(/host-3/);

  // The class has seen this write waiting, so its stop goes on from there.
  sendUntil("21:11:19");
  await expect(hall.dock.getByRole("heading")).toHaveText("Write J");
  await expect(hall.dock.locator(".pips > :first-child")).toHaveClass("done");
  while ((await hall.dock.count()) > 0) await page.keyboard.press("PageDown");
  await hall.expectLive("lost");
});

test.describe("on an exporter without extensions", () => {
  const plain = new Elections(5, false);
  const win = (winner: number, old: number): readonly string[] => [
    later(5_000),
    plain.become(old, "inactive"),
    later(2_000),
    ...plain.stand(winner),
    ...plain.grant(4, winner),
    ...plain.grant(5, winner),
    plain.become(winner, "leader"),
    ...plain.wait(),
  ];

  test.beforeEach(({ exporter }) => {
    exporter.greeting = [plain.calm()];
  });

  test("the switch is off at first, and earlier elections are no stops", async ({
    page,
    raftglass,
    exporter,
  }) => {
    const hall = new Hall(page);
    await raftglass.visit(linkTo(exporter, "projector"));
    await hall.expectLive("node-1 leads.");
    await expect(hall.toggle).not.toBeChecked();
    exporter.send(...win(2, 1));
    await hall.expectLive("node-2 was elected");

    await hall.toggle.click();
    await expect(page).toHaveURL(/projector=wait/);
    expect(await axeFinds(page)).toEqual([]);
    exporter.send(...win(3, 2));
    await hall.expectStop(ELECTION);
    expect(await axeFinds(page)).toEqual([]);
    await hall.elect("node-3", "ArrowDown");
    await hall.expectLive("node-3 was elected");

    await page.reload();
    await expect(hall.toggle).toBeChecked();
    await page.keyboard.press("Shift+P");
    await expect(hall.toggle).toHaveCount(0);
    await expect(page.getByRole("tablist")).toBeVisible();
  });

  test("the clicker goes back the same way, and Esc puts off what waits", async ({
    page,
    raftglass,
    exporter,
  }) => {
    const hall = new Hall(page);
    await raftglass.visit(linkTo(exporter));
    await hall.expectLive("node-1 leads.");

    // In the graph, these keys would otherwise pause the picture.
    await page.locator("#graph").focus();
    for (const key of ["PageUp", "PageDown"]) await page.keyboard.press(key);
    await expect(page.locator(".is-past")).toHaveCount(0);

    exporter.send(...win(2, 1), ...win(3, 2));
    await expect(hall.next).toHaveText("Next: an election");
    await hall.elect("node-2");
    await hall.expectStop(ELECTION);
    await page.keyboard.press("PageUp");
    await hall.expectStop(ELECTION, "last");

    await page.keyboard.press("Escape");
    await hall.expectLive("node-3 was elected");
    await expect(hall.next).toHaveText("Next: an election");
    await page.setViewportSize({ width: 390, height: 664 });
    await expect.poll(async () => (await overflowOf(page))[0]).toBe(0);
    await page.setViewportSize({ width: 1_280, height: 720 });
    await page.keyboard.press("PageDown");
    await expect(page.locator(".clicker .notice")).toHaveText(clickerText.onlyButton);
    await expect(hall.dock).toHaveCount(0);
    await hall.next.getByRole("button").click();
    await hall.elect("node-3");
    await page.keyboard.press("ArrowLeft");
    await hall.expectStop(ELECTION, "last");

    await page.keyboard.press("Home");
    await page.keyboard.press("ArrowUp");
    await expect(hall.next).toHaveText("Next: an election");
    await page.getByRole("banner").getByRole("button", { name: headerText.more.name }).click();
    await page.getByRole("menuitem", { name: afreshText.name }).click();
    await expect(hall.dock).toHaveCount(0);
    await expect(hall.next).toBeEmpty();
  });

  test("the start button's F5 and Esc do nothing, and another Esc returns to live", async ({
    page,
    raftglass,
    exporter,
  }) => {
    const hall = new Hall(page);
    await raftglass.visit(linkTo(exporter));
    await hall.expectLive("node-1 leads.");
    exporter.send(...win(2, 1), ...win(3, 2));
    await expect(hall.next).toHaveText("Next: an election");

    // A browser under test never reloads on a key, so ask whether the page has left F5 to it.
    const isLeftToBrowser = (ctrlKey: boolean) =>
      page.evaluate((init) => document.body.dispatchEvent(new KeyboardEvent("keydown", init)), {
        key: "F5",
        ctrlKey,
        bubbles: true,
        cancelable: true,
      });
    expect([await isLeftToBrowser(true), await isLeftToBrowser(false)]).toEqual([true, false]);
    await expect(hall.dock).toContainText(clickerText.ignoresF5);
    await page.keyboard.press("Escape");
    await expect(hall.dock).toContainText(clickerText.ignoresEscape);

    await page.keyboard.press("Escape");
    await hall.expectLive("node-3 was elected");
    await page.locator("#graph").press("Space");
    await expect(page.locator(".is-past")).not.toHaveCount(0);
    await page.keyboard.press("Escape");
    await expect(page.locator(".is-past")).toHaveCount(0);
  });

  test("a playback key says that it is off in slow motion", async ({
    page,
    raftglass,
    exporter,
  }) => {
    const hall = new Hall(page);
    await raftglass.visit(linkTo(exporter));
    await hall.expectLive("node-1 leads.");
    exporter.send(...win(2, 1));
    await expect(hall.dock).toBeVisible();

    await page.keyboard.press("PageDown");
    await expect(hall.dock).not.toContainText(slowMotionText.ignoresKey);
    await page.keyboard.press("r");
    await expect(hall.dock).toContainText(slowMotionText.ignoresKey);
  });

  test("B and . blank the screen, and an election waits behind it", async ({
    page,
    raftglass,
    exporter,
  }) => {
    const hall = new Hall(page);
    const blank = page.getByRole("button", { name: clickerText.show });
    await raftglass.visit(linkTo(exporter));
    await hall.expectLive("node-1 leads.");

    await page.keyboard.press("b");
    await expect(blank).toHaveCSS("background-color", "rgb(0, 0, 0)");
    expect(await blank.boundingBox()).toEqual({ x: 0, y: 0, width: 1_280, height: 720 });
    exporter.send(...win(2, 1));
    await expect(page.locator(".step-dock")).toHaveCount(1);
    await page.keyboard.press("PageDown");
    await page.keyboard.press(".");
    await expect(blank).toBeHidden();
    await hall.expectStop(ELECTION);
  });
});

test("a recording waits too, and plays on after the last step", async ({
  page,
  raftglass,
  clock,
}) => {
  const hall = new Hall(page);
  await page.route("**/lecture.ndjson", (route) =>
    route.fulfill({ body: readRun(PFSD, "21:06:40").text }),
  );
  await raftglass.visit("?projector=wait&recording=lecture.ndjson");
  await hall.expectLive("host-1 leads.");

  await clock.pass(40_000);
  await hall.elect("host-4");
  await hall.expectLive("host-4");
  await page.keyboard.press("Escape");
  expect(await raftglass.isPaused()).toBe(true);
  await page.keyboard.press("PageDown");
  await clock.pass(137_000);
  await hall.expectStop(WRITE);
});

test("a burst of writes is one stop, and its last step sums it up", async ({
  page,
  raftglass,
  exporter,
}) => {
  const hall = new Hall(page);
  const membersAt = (index: number) =>
    ["leader", "follower", "follower"].map((role, n) => ({
      ...node(n + 1, role),
      raft: { term: 1, lastLogIndex: index, lastLogTerm: 1, commitIndex: index },
    }));
  const commit = (index: number) => membersAt(index).map((each) => nodechange("update", each));
  exporter.greeting = [state(...membersAt(13))];
  await raftglass.visit(linkTo(exporter));
  await hall.expectLive("node-1 leads.");

  for (let index = 14; index <= 43; index += 1) exporter.send(later(400), ...commit(index));
  exporter.send(later(500), nodechange("update", node(3, "inactive")));
  await expect(raftglass.health).toContainText("2 of 3");
  await hall.expectStop(WRITE);
  await page.keyboard.press("End");
  await page.keyboard.press("PageDown");
  await expect(hall.sentence).toHaveText(
    `30 writes, entries 14 to 43. ${clickerText.burstOutcome}`,
  );
  await page.keyboard.press("PageDown");
  await expect(hall.dock).toHaveCount(0);
});

test("the switch ends the demo's script, and a key in slow motion says why it waits", async ({
  page,
}) => {
  const command = await Command.start("demo", "--no-chaos", "--port=0", "--export-port=0");
  try {
    const hall = new Hall(page);
    const ended = page.waitForResponse("**/demo/end-script");
    await page.goto(`${command.page}?projector`);
    await hall.toggle.click();
    expect((await ended).status()).toBe(200);

    // A write within 3 s of the script's last one continues its burst.
    await expect(async () => {
      await page.keyboard.press("w");
      await expect(hall.dock).toBeVisible({ timeout: 4_000 });
    }).toPass();
    await page.keyboard.press("c");
    await expect(hall.dock).toContainText(demoText.inSlowMotion);
    await page.keyboard.press("Escape");
    await page.keyboard.press("F5");
  } finally {
    await command.stop();
  }
});

test("a page that opens waiting ends the script first, and lets no crash begin", async ({
  page,
}) => {
  const command = await Command.start("demo", "--port=0", "--export-port=0");
  try {
    const asked: string[] = [];
    page.on("request", (request) => asked.push(new URL(request.url()).pathname));
    const choices = page.waitForResponse("**/demo/");
    await page.goto(`${command.page}?projector=wait`);
    await choices;
    await page.evaluate(
      "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))",
    );

    expect(asked.find((path) => path.startsWith("/demo/"))).toBe("/demo/end-script");
    expect(asked).not.toContain("/demo/shown");
  } finally {
    await command.stop();
  }
});

test("who leads is said once, also without a projector", async ({ page, raftglass }) => {
  const headline = page.locator(".status-headline");
  await page.route("**/lecture.ndjson", (route) =>
    route.fulfill({ body: readRun(PFSD, "21:04:00").text }),
  );
  await raftglass.visit("?recording=lecture.ndjson");
  await expect(new Hall(page).sentence).toHaveText("host-1 leads.");
  await expect(headline).toHaveCSS("clip-path", "inset(50%)");

  await page.keyboard.press("s");
  await expect(headline).toHaveCSS("clip-path", "none");
  await expect(headline).toHaveText("host-1 leads");
});
