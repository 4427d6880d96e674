/** The page of a real hashicorp/raft member whose owner keeps strangers out. */
import { once } from "node:events";
import { type AddressInfo, type Socket, connect, createServer } from "node:net";
import { expect, test } from "@playwright/test";
import { accessText } from "#workbench/app/access/access.text.ts";
import { ExportedRaft } from "#tests/support/exporter/exported-raft.ts";
import { Raftglass } from "../support/raftglass.ts";

const token = "0123456789abcdef";

/** Serves `target` under /raft/, and adds no header that would reveal a proxy. */
function subPathProxy(target: string) {
  return createServer((viewer) => {
    viewer.on("error", () => undefined);
    viewer.once("data", (head) => {
      if (!String(head).startsWith("GET /raft/")) {
        viewer.destroy();
        return;
      }
      const member = connect(Number(target.split(":")[1]), "127.0.0.1");
      member.on("error", () => viewer.destroy()).write(String(head).replace("/raft/", "/"));
      viewer.pipe(member).pipe(viewer);
    });
  }).listen(0, "127.0.0.1");
}

test("the page takes its token to the peers, but never goes around a proxy", async ({
  page,
  context,
}) => {
  const cluster = new ExportedRaft();
  let proxy;
  try {
    const first = await cluster.start({ token });
    proxy = subPathProxy(first.exporter);
    await once(proxy, "listening");
    const address = `127.0.0.1:${(proxy.address() as AddressInfo).port}/raft/`;
    const own = `http://${first.exporter}/`;
    const { health } = new Raftglass(page, own);
    const dialled: string[] = [];
    page.on("websocket", (socket) => dialled.push(socket.url().replace(/\?.*/, "")));
    const connections: Socket[] = [];
    proxy.on("connection", (socket) => connections.push(socket));
    await page.goto(`http://${address}?token=${token}`);
    await expect(health).toContainText("leads");
    proxy.close();
    for (const socket of connections) socket.destroy();
    await expect.poll(() => dialled.length).toBeGreaterThan(2);
    expect([...new Set(dialled)]).toEqual([`ws://${address}`]);

    const file = await (await context.request.get(`${own}?token=${token}`)).text();
    for (const secret of [token, ...cluster.members.map(({ exporter }) => exporter)]) {
      expect(file.includes(secret), secret).toBe(false);
    }

    await page.goto(own);
    await expect(page.getByRole("dialog")).toContainText(accessText.where.daemon);
    await page.goto(`${own}?token=${token}`);
    await expect(health).toContainText("leads");
    await expect(page).toHaveURL(own);
    expect(await context.cookies()).toEqual([]);
    await page.reload();
    await expect(health).toContainText("leads");
    await cluster.kill(first);
    await expect(health).toContainText(`${(await cluster.leader()).id} leads`);
    expect(page.url() + (await page.locator("body").innerHTML())).not.toContain(token);
  } finally {
    proxy?.close();
    cluster.remove();
  }
});

test("a member that joins later gets the token too, and takes over", async ({ page }) => {
  const cluster = new ExportedRaft();
  try {
    const first = await cluster.start({ token, size: 1 });
    const { health } = new Raftglass(page, "");
    await page.goto(`http://${first.exporter}/?token=${token}`);
    await expect(health).toContainText("leads");

    for (const id of ["later-1", "later-2"]) {
      const { address } = await cluster.launch(id, { token });
      await first.ask(`add ${id} ${address}`);
    }

    await expect(health).toContainText("3 of 3");
    await cluster.kill(first);
    await expect(health).toContainText(`${(await cluster.leader()).id} leads`);
  } finally {
    cluster.remove();
  }
});
