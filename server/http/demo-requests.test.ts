/** Who may act on the demo. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { addressIn, startCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { isFromThisMachine } from "./demo-requests.ts";
import { tokenIn } from "#tests/support/server/printed-link.ts";

/** What `serve` plays. */
const SAMPLE = "recordings/five-nodes-three-crashes.ndjson";

async function serve(...words: string[]) {
  const folder = await folderOf({
    "index.html": "<html><head></head></html>",
    [SAMPLE]: readFileSync(`public/${SAMPLE}`, "utf8"),
  });

  const link = addressIn(await startCommand([...words, "--port=0"], folder).firstOutput, "http");
  const { origin } = new URL(link);
  const authorization = `Bearer ${tokenIn(link)}`;
  const post = async (action: string, headers: Record<string, string> = { origin }) =>
    (
      await fetch(`${origin}/demo/${action}`, {
        method: "POST",
        headers: { ...headers, authorization },
      })
    ).status;
  const hasButtons = async (headers = {}) =>
    (
      await (await fetch(`${origin}/?facts`, { headers: { ...headers, authorization } })).text()
    ).includes('"demo"');

  return { origin, post, hasButtons };
}

it("takes actions from its own page only", async () => {
  const { origin, post, hasButtons } = await serve(
    "demo",
    "--export-port=0",
    "--allow-origin=https://class.example",
  );

  const proxied = { origin, "x-forwarded-for": "192.0.2.1" };
  expect([await hasButtons(), await hasButtons(proxied)]).toEqual([true, false]);

  for (const headers of [
    {},
    { origin: "http://127.0.0.1:1" },
    { origin: "https://class.example" },
    proxied,
  ]) {
    for (const action of ["crash", "freeze?member=node-1"]) {
      expect(await post(action, headers)).toBe(403);
    }
  }

  expect((await fetch(`${origin}/demo/crash`)).status).toBe(404);
  expect([await post("wipe"), await post("crash"), await post("crash")]).toEqual([404, 200, 409]);
});

it("aims at members and links, and says what it has done or why it refuses", async () => {
  const { origin, post } = await serve("demo", "--export-port=0");
  const choices = async (): Promise<unknown> => (await fetch(`${origin}/demo/`)).json();
  const press = async (action: string): Promise<unknown> =>
    (await fetch(`${origin}/demo/${action}`, { method: "POST", headers: { origin } })).json();
  const before = await choices();
  for (const action of [
    "crash?membre=node-1",
    "crash?member=a&member=b",
    "read",
    "retry?request=x",
  ]) {
    expect(await post(action), action).toBe(400);
  }

  for (const action of [
    "crash?member=",
    "thaw?member=node-1",
    "cut-link?member=node-1&peer=node-1",
    "mend-link?member=node-1&peer=node-2",
    "retry?request=7",
  ]) {
    expect(await post(action), action).toBe(409);
  }

  const withBody = { method: "POST", headers: { origin }, body: "member=node-3" };
  expect((await fetch(`${origin}/demo/crash`, withBody)).status).toBe(400);

  const heal = async (body: string | FormData | ReadableStream): Promise<number> => {
    const options = { ...withBody, body, duplex: "half" } as const;
    return (await fetch(`${origin}/demo/heal`, options)).status;
  };

  const chunked = (text: string): ReadableStream => new Blob([text]).stream();
  for (const body of ["{}", "{ }\n", "null", new FormData(), chunked(""), chunked("{}")]) {
    expect(await heal(body)).toBe(409);
  }

  const form = new FormData();
  form.set("member", "node-3");

  for (const body of [form, chunked('{"member":"a"}'), `${" ".repeat(2_000)}member=a`]) {
    expect(await heal(body)).toBe(400);
  }

  expect(await press("crash?member=nobody")).toMatchObject({
    sentence: "The demo runs no such member.",
  });
  expect(await choices()).toEqual(before);

  expect(await press("cut-link?member=node-3&peer=node-1")).toMatchObject({
    sentence: expect.stringMatching(/^The link between .+ and .+ is cut\.$/) as string,
    cutLinks: [["node-1", "node-3"]],
  });

  expect([await post("cut-off?member=node-2"), await post("heal")]).toEqual([200, 200]);
  expect(await choices()).toEqual(before);
  expect(await post("split")).toBe(200);
  for (const id of [1, 2, 3, 4, 5]) await post(`reconnect?member=node-${id}`);
  expect(await choices()).toEqual(before);
});

it("awaits pages, also those that may just watch", async () => {
  const { origin, post } = await serve("demo", "--export-port=0");
  const proxied = { origin, "x-forwarded-for": "192.0.2.1" };
  const facts: unknown = await (await fetch(`${origin}/?facts`, { headers: proxied })).json();
  expect(facts).toMatchObject({ shown: "demo/shown" });
  expect(await post("shown", { origin: "https://other.example" })).toBe(403);
  expect(await post("shown", proxied)).toBe(204);
});

it.each([
  ["serve", "--export-port=0"],
  ["demo", "--exporter=pfsd.example"],
  ["demo", "--export-port=0", "--public-exporter=wss://class.example/ws"],
])("%s %s takes none", async (...words) => {
  const { post, hasButtons } = await serve(...words);
  expect([await hasButtons(), await post("crash")]).toEqual([false, 405]);
});

it.each([
  ["::ffff:127.0.0.1", "localhost", true],
  ["::1", "[::1]", true],
  ["192.0.2.7", "localhost", false],
  ["127.0.0.1", "class.example", false],
])("a viewer at %s who asks for %s may act: %s", (remoteAddress, host, mayAct) => {
  expect(isFromThisMachine({ socket: { remoteAddress }, headers: {} }, host)).toBe(mayAct);
});
