/** The table of odd servers, with real sockets and a real browser. Its times are tested elsewhere. */
import { ODD_SERVERS, startOddServer } from "#tests/support/server/odd-servers.ts";
import { expect, test } from "../support/fixtures.ts";

for (const odd of ODD_SERVERS.filter(({ page }) => page !== "never")) {
  test(`the page gets the stream of a server that ${odd.name}`, async ({
    page,
    server,
    raftglass,
  }) => {
    const { address, stop } = await startOddServer(odd);
    await page.goto(`${server.page}?exporter=${address}`);
    await expect(raftglass.health).toContainText(/way-\w+ leads/);
    stop();
  });
}
