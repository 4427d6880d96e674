import { expect, it, onTestFinished } from "vitest";
import { addressIn, startCommand } from "#tests/support/server/run-command.ts";
import {
  type StrictOptions,
  hasOwnOrigin,
  startStrictExporter,
} from "#tests/support/server/strict-exporter.ts";
import { tryToWatch, watch } from "#tests/support/server/test-viewer.ts";

async function start(options: StrictOptions) {
  const exporter = await startStrictExporter(options);
  onTestFinished(() => exporter.stop());
  return exporter;
}

async function show(...words: readonly string[]) {
  const command = startCommand([...words, "--port", "0"]);
  const { host, origin, search } = new URL(addressIn(await command.firstOutput, "http"));
  const urlOf = (number: number, address: string): string =>
    `ws://${host}/through/${number}/${encodeURIComponent(address)}${search}`;

  const ask = async (url: string, from = origin): Promise<string | number> => {
    const response = await fetch(url.replace("ws", "http"), {
      method: "POST",
      headers: { origin: from },
    });
    const text = await response.text();
    return response.ok ? text.trim() : response.status;
  };

  return { command, origin, search, urlOf, ask };
}

it.each(["403", "hang up", "1008"] as const)(
  "passes on a stream that is refused by %s, and says so once",
  async (refusal) => {
    const { address, viewers } = await start({ admits: hasOwnOrigin, refusal });
    const { command, origin, urlOf, ask } = await show(address);
    const url = urlOf(1, address);
    expect([await ask(url), await ask(url)]).toEqual(["through", "through"]);
    expect(command.err).toEqual([
      `ws://${address} refuses the page's Origin, ${origin}. Raftglass relays its stream to the page.`,
    ]);
    const viewer = await watch(url, { origin });
    await viewer.received(1);
    expect(viewer.texts[0]).toContain("node-a");
    viewer.socket.close();
    await expect.poll(() => viewers.size).toBe(0);
  },
);

it.each([
  ["done", { code: 1000, words: "done" }],
  [undefined, { code: 1006, words: "" }],
])("masks secrets, and ends as the exporter does: %s", async (reason, end) => {
  const { address, viewers, stop } = await start({ admits: hasOwnOrigin });
  const { urlOf, ask } = await show(address);
  const url = urlOf(1, address);
  await ask(url);
  const viewer = await watch(url);
  for (const each of viewers) {
    each.send(Buffer.from('{"type":"event","data":{"payload":{"password":"hunter2"}}}'));
  }

  await viewer.received(2);
  expect(viewer.texts[1]).toContain('"password":"***"');
  stop(reason);
  expect(await viewer.closed).toEqual(end);
  expect(await tryToWatch(url)).toMatchObject({ status: 502 });
});

it.each([true, false])("masks a frame with a stray byte (binary: %s)", async (binary) => {
  const { address, viewers } = await start({ admits: hasOwnOrigin });
  const { urlOf, ask } = await show(address);
  await ask(urlOf(1, address));
  const viewer = await watch(urlOf(1, address));
  const frame = '{"type":"event","data":{"details":{"user":"Zoë","password":"hunter2"}}}';
  for (const each of viewers) each.send(Buffer.from(frame, "latin1"), { binary });
  await viewer.received(2);
  expect(viewer.texts[1]).toContain('"password":"***"');
});

it("passes on nothing of an exporter that admits the page, or refuses the command too", async () => {
  const open = await start({ admits: () => true });
  const shut = await start({ admits: () => false });
  const { command, urlOf, ask } = await show(open.address, shut.address);
  const urls = [urlOf(1, open.address), urlOf(2, shut.address)];
  expect(await Promise.all(urls.map((url) => ask(url)))).toEqual(["direct", "none"]);
  for (const url of urls) expect(await tryToWatch(url)).toMatchObject({ status: 404 });
  expect(command.err).toEqual([]);
});

it("reaches only the command line's hosts, and only for admitted viewers", async () => {
  const named = await start({ admits: hasOwnOrigin });
  const other = await start({ admits: hasOwnOrigin });
  const { search, urlOf, ask } = await show(named.address);
  const url = urlOf(1, named.address).replace(search, "");
  const origin = "https://other.example";
  expect([await ask(url), await ask(url + search, origin)]).toEqual([401, 403]);
  expect(named.requests).toEqual([]);
  expect(await ask(url + search)).toBe("through");
  expect(await tryToWatch(url)).toMatchObject({ status: 401 });
  expect(await tryToWatch(url + search, { origin })).toMatchObject({ status: 403 });
  expect(await tryToWatch(url + search, { host: "other.example" })).toMatchObject({ status: 403 });

  for (const number of [1, 2]) {
    const unnamed = urlOf(number, other.address);
    expect(await ask(unnamed)).toBe(405);
    expect(await tryToWatch(unnamed)).toMatchObject({ status: 404 });
  }

  await watch(`${url}${search}&past=x&exporter=${other.address}`);
  expect(named.requests.map((request) => request.url)).toEqual(["/", "/", "/?past=elections"]);
  expect(other.requests).toEqual([]);
});
