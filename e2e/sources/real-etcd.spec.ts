/** The buttons play the four stories about clients on the `etcd` of the PATH. */
import { Command } from "../support/command.ts";
import {
  DemoStage,
  ELECTION,
  playLateCommitAndRetry,
  playStaleReadAndLoss,
} from "../support/demo-stage.ts";
import { sourceMenu } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";

// The side panel would take the place of the log.
test.use({ hasPanel: false });

let command: Command | undefined;
test.afterEach(() => command?.stop());

// Each has its own cluster, since on 3.4 more elections may follow a healed split.
for (const [story, play] of [
  ["gives a stale read, and loses an unanswered write", playStaleReadAndLoss],
  ["commits an unanswered write, and applies its retry once or twice", playLateCommitAndRetry],
] as const) {
  test(`a real etcd ${story}`, async ({ page }) => {
    test.setTimeout(3 * ELECTION.timeout);
    command = await Command.start("demo", "--etcd", "--no-chaos", "--port=0", "--export-port=0");
    const stage = new DemoStage(page, command.page);
    await stage.open();
    await expect(sourceMenu(page)).toHaveAccessibleName(/real etcd/i);
    await stage.endScript();
    await play(stage);
  });
}
