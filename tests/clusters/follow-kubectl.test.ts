/** Follows and reads pods' logs with the real kubectl, against a stand-in for the API server. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { followPods } from "#server/diagnosis/follow/pods/follow-pods.ts";
import { RecordingSink } from "../support/server/recording-sink.ts";
import { runCommand } from "../support/server/run-command.ts";
import { StandInApiServer, type StandInContainer } from "./support/api-server.ts";
import { freeFolder } from "./support/servers.ts";

const WORDS = ["--kubectl", "app=etcd", "-n", "db"];
let api: StandInApiServer;

beforeEach(async () => {
  api = new StandInApiServer();
  await api.start();
});

async function follow(): Promise<RecordingSink> {
  const sink = new RecordingSink();
  const query = { selector: "app=etcd", context: "test" };
  expect(await sink.follow((say) => followPods(query, say))).toMatchObject({ ok: true });
  return sink;
}

function written(): Record<string, string> {
  const logs = [...api.pods].flatMap(([pod, { containers }]) =>
    [...containers].map(([name, { text }]) => [`${pod}/${name}`, text] as const),
  );
  return Object.fromEntries(logs);
}

async function isStreamed(container: StandInContainer, count = 1): Promise<void> {
  await expect.poll(() => container.streams.size).toBe(count);
}

describe("following pods", () => {
  it("reads previous logs and more than five pods, and leaves no stream open", async () => {
    const pods = Array.from({ length: 6 }, (_, index) =>
      api.addPod(`etcd-${index}`, index === 0 ? ["etcd", "backup"] : ["etcd"]),
    );
    const containers = pods.flatMap((pod) => [...pod.containers.values()]);
    for (const container of containers) container.write("first");
    pods[1]!.main.restart();
    pods[2]!.main.restart();
    pods[2]!.main.write("second run");
    const sink = await follow();
    expect(sink.logs).toEqual(written());
    expect(sink.places["etcd-0/backup"]).toBe("etcd-0");
    for (const container of containers) await isStreamed(container);
    for (const container of containers) container.write("live");
    await sink.holds(written());
    expect([...sink.events, ...sink.notes]).toEqual([]);
    sink.stop();
    for (const container of containers) await isStreamed(container, 0);
  });

  it("asks again when a stream ends, and misses no line of a crash in between", async () => {
    const { main } = api.addPod("etcd-0");
    const at = Date.UTC(2026, 0, 31, 12, 0, 5);
    main.write("long ago");
    main.write("the same", at);
    const sink = await follow();
    await isStreamed(main);

    // A line that is cut off comes whole with the next request.
    for (const stream of main.streams) stream.write("2026-01-31T12:00:05.000000000Z the s");
    main.endStreams();
    main.write("the same", at);
    await sink.holds(written());
    await isStreamed(main);
    main.endStreams();
    main.write("panic");
    main.restart();

    // The status does not know of the restart yet.
    main.restarts = 0;
    main.write("starting");
    await sink.holds(written());
    expect(sink.events).toEqual([]);
  });

  it("loses only the pod whose node is down, and finds new and replaced pods", async () => {
    const steady = api.addPod("etcd-0");
    const cutOff = api.addPod("etcd-1");
    cutOff.main.write("first");
    const sink = await follow();
    await isStreamed(cutOff.main);

    // Its stream stays open, and silent.
    cutOff.main.streams.clear();
    cutOff.isNodeDown = true;
    cutOff.main.write("meanwhile");
    api.addPod("etcd-2").main.write("new");
    await expect
      .poll(() => sink.events)
      .toEqual(["lost etcd-1: Error from server: dial tcp: connect: no route to host"]);
    cutOff.isNodeDown = false;
    steady.main.endStreams();
    steady.uid = "second";
    steady.main.current = [];
    steady.main.write("replaced");
    await expect.poll(() => sink.events.slice(1)).toEqual(["regained etcd-1"]);
    expect(sink.logs["etcd-1/etcd"]).toBe(cutOff.main.text);
    await sink.holds(written());
  });
});

describe("history --kubectl", () => {
  it("tells what the same logs tell as files, and names the pod that it can't read", async () => {
    const folder = fileURLToPath(new URL("../fixtures/logs/etcd-3.5-json", import.meta.url));
    for (const name of ["etcd-a", "etcd-b", "etcd-c"]) {
      const { main } = api.addPod(name);
      const lines = readFileSync(`${folder}/${name}.log`, "utf8").trimEnd().split("\n");
      for (const [index, line] of lines.entries()) {
        if (name === "etcd-a" && index === 10) main.restart();
        main.write(line, Date.parse((JSON.parse(line) as { ts: string }).ts));
      }
    }

    api.addPod("etcd-d").isNodeDown = true;
    const ofPods = await runCommand(["history", ...WORDS, "--json"]);
    expect(ofPods.err).toBe(
      "Can't read etcd-d/etcd: Error from server: dial tcp: connect: no route to host.",
    );
    const leadersIn = ({ out }: { out: string }): unknown[] =>
      (JSON.parse(out) as { leaders: unknown[] }).leaders;
    expect(leadersIn(ofPods).length).toBeGreaterThan(1);
    expect(leadersIn(ofPods)).toEqual(leadersIn(await runCommand(["history", folder, "--json"])));
  });

  it("passes the selector as text, and says that no pod matches", async () => {
    const { code, err } = await runCommand(["history", "--kubectl=--all-namespaces", "-n", "db"]);
    expect(api.selectors).toEqual(["--all-namespaces"]);
    expect([code, err]).toEqual([
      1,
      expect.stringMatching(/^No pod in namespace db matches --all-/),
    ]);
  });

  it("points to the hosts' files when the API server is down", async () => {
    api.close();
    const { code, err } = await runCommand(["history", ...WORDS]);
    expect(code).toBe(1);
    expect(err).toMatch(
      /^kubectl can't list the pods: .*refused.* in \/var\/log\/pods on each host/,
    );
  });

  it("says that kubectl is missing", async () => {
    vi.stubEnv("PATH", await freeFolder());
    const { code, err } = await runCommand(["history", ...WORDS]);
    expect([code, err]).toEqual([1, "--kubectl needs kubectl, which is not in PATH."]);
  });
});
