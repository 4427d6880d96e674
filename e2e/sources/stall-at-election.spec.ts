/**
 * An exporter without terms or `ts` loses its leader for 2 s. The page's thread is blocked from
 * before the last heartbeat until after the win, so it reads both together. Time passes for real.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "@playwright/test";
import { Command } from "../support/command.ts";
import { Exporter } from "../support/exporter.ts";
import { health } from "../support/find.ts";
import { UUIDS, event, heartbeats, node, nodechange, state } from "../support/wire.ts";

const BEAT_MS = 250;
const OUTAGE_MS = 2_000;
const STALL_MS = 3_200;
const [, WINNER = "", ...VOTERS] = UUIDS;

const callVoters = (details: string): readonly string[] =>
  VOTERS.flatMap((uuid) => [event(WINNER, uuid, details), event(uuid, WINNER, `${details}-reply`)]);

for (const listed of ["leader", "inactive"]) {
  test(`a stall proves no second leader and no length, if the dead one is listed as ${listed}`, async ({
    page,
    context,
  }) => {
    await context.addInitScript(() => localStorage.setItem("raftglass.panel.live", "true"));
    const members = [1, 2, 3, 4, 5].map((n) => node(n, n === 1 ? "leader" : "follower"));
    const exporter = await Exporter.open({ greeting: [state(...members)] });
    const command = await Command.start("show", exporter.address, "--port=0", "--export-port=0");

    try {
      exporter.beat(BEAT_MS);
      await page.goto(command.page);
      await expect(health(page)).toContainText("node-1 leads");
      // The heartbeats become regular.
      await sleep(2_000);

      const isBlocked = page.waitForEvent("console", (message) => message.text() === "blocked");
      const claims = await page.evaluateHandle(stallAndWatch, STALL_MS);
      await isBlocked;
      exporter.quiet();
      exporter.send(...heartbeats(), nodechange("update", node(1, listed)));
      await sleep(OUTAGE_MS);

      exporter.send(nodechange("update", node(2, "candidate")), ...callVoters("request-vote"));
      exporter.send(nodechange("update", node(2, "leader")), ...callVoters("heartbeat"));
      exporter.beat(BEAT_MS, () => callVoters("heartbeat"));

      await expect(health(page)).toContainText("node-2 leads");
      const card = page.locator(".card").filter({ hasText: "node-2" }).last();
      await expect(card).toContainText(listed === "leader" ? "silent" : "went down");
      expect(await claims.jsonValue()).toEqual([]);
    } finally {
      await command.stop();
      await exporter.kill();
    }
  });
}

test("a card's steps have no exact time if only the win was read late", async ({
  page,
  context,
}) => {
  await context.addInitScript(() => localStorage.setItem("raftglass.panel.live", "true"));
  const members = [1, 2, 3, 4, 5].map((n) => node(n, n === 1 ? "leader" : "follower"));
  const exporter = await Exporter.open({ greeting: [state(...members)] });
  const command = await Command.start("show", exporter.address, "--port=0", "--export-port=0");

  try {
    exporter.beat(BEAT_MS);
    await page.goto(command.page);
    await expect(health(page)).toContainText("node-1 leads");
    exporter.quiet();
    exporter.send(nodechange("update", node(1, "inactive")));
    await expect(health(page)).toContainText("No leader");

    const isBlocked = page.waitForEvent("console", (message) => message.text() === "blocked");
    await page.evaluate(stallAndWatch, STALL_MS);
    await isBlocked;
    exporter.send(nodechange("update", node(2, "candidate")), ...callVoters("request-vote"));
    exporter.send(nodechange("update", node(2, "leader")), ...callVoters("heartbeat"));
    exporter.beat(BEAT_MS, () => callVoters("heartbeat"));

    const card = page.locator(".card").filter({ hasText: "node-2" }).last();
    await card.getByRole("button", { name: "Details" }).click();
    await expect(card.locator(".steps > li").last()).toHaveText(/^\?.*node-2/);
  } finally {
    await command.stop();
    await exporter.kill();
  }
});

/** Runs in the page. Returns a list that collects each second leader and exact length it shows. */
function stallAndWatch(stallMs: number): readonly string[] {
  const claims: string[] = [];
  const note = (): void => {
    const text = `${document.title} ${document.body.textContent}`;
    claims.push(...(text.match(/two leaders|no leader for (?:about )?[\d.]+\sm?s(?! or)/gi) ?? []));
  };

  new MutationObserver(note).observe(document, {
    subtree: true,
    childList: true,
    characterData: true,
  });

  setTimeout(() => {
    // oxlint-disable-next-line eslint/no-console -- it reaches the test while the page is busy
    console.log("blocked");
    for (const until = Date.now() + stallMs; Date.now() < until;);
  });

  return claims;
}
