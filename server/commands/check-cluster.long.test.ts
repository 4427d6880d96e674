import { setTimeout } from "node:timers/promises";
import { expect, it } from "vitest";
import { type FakeExporter, fakeExporter } from "#tests/support/server/fake-exporter.ts";
import { runCommand } from "#tests/support/server/run-command.ts";

/** The exporter of one of three daemons, which sends its state and then `frames`. */
function daemon(own: string, ...frames: readonly string[]): Promise<FakeExporter> {
  const nodes = ["a", "b", "c"].map((uuid) => {
    const state = uuid === "a" ? "leader" : "follower";
    return uuid === own ? { uuid, state: `current|${state}`, raft: { term: 2 } } : { uuid, state };
  });
  const state = JSON.stringify({ type: "state", seq: 1, data: { nodes } });
  return fakeExporter({ greeting: [state, ...frames] });
}

function event(source: string, target: string, details: string, payload: object, seq = 2): string {
  return JSON.stringify({ type: "event", seq, data: { source, target, details, payload } });
}

function check(...exporters: readonly FakeExporter[]): ReturnType<typeof runCommand> {
  return runCommand(["check", ...exporters.map(({ url }) => url), "--for", "2"]);
}

it("finds nothing wrong with a sound cluster, and connects to each exporter once", async () => {
  const heartbeat = event("a", "b", "heartbeat", { term: 2 });
  const a = await daemon("a", heartbeat);
  const b = await daemon("b", heartbeat);

  const { code, out, err } = await runCommand([
    "check",
    `${a.url},${b.url}`,
    "--for",
    "2",
    "--json",
  ]);

  expect(JSON.parse(out)).toMatchObject({ source: `${a.url}, ${b.url}`, nodes: 3, findings: [] });
  expect(err).toContain(`This is the view from ${a.url} and ${b.url}.`);
  expect([code, a.origins.length, b.origins.length]).toEqual([0, 1, 1]);
});

it("finds two votes of which each exporter has seen one, with a state between them", async () => {
  const voteFor = (uuid: string): readonly string[] => [
    event(uuid, "c", "request-vote", { term: 3 }),
    event("c", uuid, "request-vote-reply", { term: 3, granted: true }, 3),
  ];

  const a = await daemon("a", ...voteFor("a"));
  const b = await daemon("b");
  const checked = check(a, b);
  await Promise.all([a.connected(), b.connected()]);
  await a.send(a.greeting[0]!.replace('"seq":1', '"seq":4'));
  await setTimeout(300);
  await b.send(...voteFor("b"));
  const { code, out } = await checked;
  expect(out).toMatch(/c voted for [ab] and for [ab] in term 3/);
  expect(code).toBe(4);
});

it.each(["first", "last"])("names the mistakes of the exporter that is named %s", async (place) => {
  const a = await daemon("a");
  const b = await daemon("b", "junk", event("a", "b", "heartbeat", { prev_log_index: 1 }, 4));
  const { out } = await (place === "first" ? check(b, a) : check(a, b));
  expect(out).toContain(`${b.url}: The frame is not JSON`);
  expect(out).toContain(`${b.url}: 2 messages are missing before seq 4.`);
  expect(out).toContain(`${b.url}: \`data.payload.prev_log_index\` is not a known field.`);
  expect(out).toContain("2 things are wrong.");
});

it("notes an exporter that is gone, and fails if all are", async () => {
  const a = await daemon("a");
  const b = await daemon("b");
  await b.kill();
  const some = await check(b, a);
  expect(some.out.match(/^noted .*/gm)).toEqual([
    expect.stringContaining(`Nothing listens at ${b.url}.`),
  ]);
  expect(some.code).toBe(0);
  await a.kill();
  const none = await check(b, a);

  expect([none.code, none.err]).toEqual([
    1,
    expect.stringContaining(`Nothing listens at ${a.url}.`),
  ]);
});
