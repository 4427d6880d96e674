/** The sentence and the picture follow members and votes of an exporter without extensions. */
import { pattern, winSource } from "#tests/support/core/wins.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { event, node, nodechange, state } from "../support/wire.ts";

const become = (number: number, words: string): string => nodechange("update", node(number, words));
const say = (from: number, to: number, details: string): string =>
  event(node(from).uuid, node(to).uuid, details);
const ask = (from: number, voters: readonly number[]): readonly string[] =>
  voters.map((voter) => say(from, voter, "request-vote"));

/** Lets time pass, with these frames each second, so that the exporter never counts as silent. */
function seconds(count: number, ...frames: readonly string[]): readonly string[] {
  const alive = nodechange("update", { uuid: node(3).uuid });
  return Array.from({ length: count }, () => [later(1_000), alive, ...frames]).flat();
}

test.beforeEach(async ({ raftglass, exporter }) => {
  await raftglass.showAtRest(exporter.address);
  exporter.send(state(node(1, "leader"), node(2), node(3), node(4), node(5)));
});

test("a join and a departure are told, and a deleted node is drawn only while it sends", async ({
  page,
  raftglass,
  exporter,
}) => {
  const sentence = raftglass.summary.getByRole("paragraph");
  const drawn = () => page.evaluate(() => window.raftglass.names.map(({ name }) => name));
  exporter.send(nodechange("add", node(6)), ...seconds(3));
  await expect(sentence).toHaveText("node-6 joined the cluster. A majority is now 4 of 6.");

  exporter.send(nodechange("delete", node(5)), say(5, 1, "heartbeat-reply"), ...seconds(2));
  await expect(sentence).toHaveText("node-5 left the cluster. A majority is now 3 of 5.");
  await expect.poll(drawn).not.toContain("node-5");

  exporter.send(...seconds(3, say(5, 1, "write-request")));
  await expect.poll(drawn).toContain("node-5");
  exporter.send(...seconds(11));
  await expect.poll(drawn).not.toContain("node-5");
  await expect(raftglass.health).toContainText("5 of 5 voters");
  await page.getByRole("button", { name: "Fold the panel" }).click();
  // A join is no incident.
  await expect(page.locator(".incident-count")).toHaveText("1");
});

test("a vote has short sentences of one size, and a retry loses no vote", async ({
  page,
  raftglass,
  exporter,
}) => {
  const sentence = raftglass.summary.getByRole("paragraph");
  const plates = () => page.evaluate(() => window.raftglass.plates);
  const size = await sentence.evaluate((element) => getComputedStyle(element).fontSize);

  const expectSentence = async (words: string | RegExp): Promise<void> => {
    await expect(sentence).toHaveText(words);
    await expect(sentence).toHaveCSS("font-size", size);
  };

  const round = [...ask(2, [1, 3, 4, 5]), say(3, 2, "vote-granted")];
  exporter.send(become(1, "inactive"), become(2, "candidate"), ...round, ...seconds(1));
  await expectSentence("node-1 went down. node-2 is asking for votes, and needs 3.");

  exporter.send(...seconds(1), ...round, ...seconds(2), ...ask(2, [4, 5]), ...seconds(1));
  await expectSentence("No winner yet. No answer came in time from node-4 and node-5.");
  await expect.poll(plates).toContain("2 of 5 votes");

  exporter.send(say(4, 2, "vote-granted"), become(2, "leader"));
  await expect.poll(plates).toContain("3 of 5 votes");
  await expectSentence(pattern`^${winSource("node-2")}`);
});
