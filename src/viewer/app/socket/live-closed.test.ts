import { describe, expect, test } from "vitest";
import { backoffDelays, connectLiveSource, retryDelay } from "#tests/support/app/live-fixture.ts";

describe("a connection that ends", () => {
  test.each([
    ["broke", 1_006, "", { type: "offline", reason: "lost" }],
    [
      "was closed",
      1_001,
      "bye",
      { type: "offline", reason: "closed", code: 1_001, closeText: "bye" },
    ],
    ["was closed without a code", 1_005, "", { type: "offline", reason: "closed" }],
    ["was closed without a word", 1_000, "", { type: "offline", reason: "closed", code: 1_000 }],
    ["was ended by the exporter", 1_000, "done", { type: "ended", closeText: "done" }],
  ])("and %s gives the reason", (_, code, words, expected) => {
    const { environment, sink } = connectLiveSource();
    environment.pass(6_000);
    environment.socket.close(code, words);
    expect(sink.lastStatus).toMatchObject(expected);
  });

  test("is not opened again when the exporter ended it, unless asked to", () => {
    const { environment, sink, open } = connectLiveSource();
    environment.answersHttp = true;
    environment.socket.close(1_000, "end of recording");
    environment.pass(60_000);
    expect(environment.sockets).toHaveLength(1);
    open.retry();
    expect(sink.lastStatus).toMatchObject({ type: "connecting", attempt: 1 });
  });

  test("with Go's usual code is opened again once the exporter is back", () => {
    const { environment, sink } = connectLiveSource();
    environment.pass(60_000);
    environment.socket.close(1_000);
    environment.pass(retryDelay(sink));
    expect(sink.lastStatus).toMatchObject({ type: "connecting", attempt: 2 });
    environment.socket.accept();
    expect(sink.lastStatus?.type).toBe("open");
  });

  test.each([
    ["at once, if each lasts", 5_000, Array.from({ length: 7 }, () => backoffDelays(1)[0])],
    ["ever more seldom, if none lasts", 4_999, backoffDelays(7)],
  ])("with that code each time is opened again %s", (_, lastsMs, expected) => {
    const { environment, sink } = connectLiveSource();
    const waits: number[] = [];
    for (let i = 0; i < 7; i++) {
      environment.socket.send("{}");
      environment.pass(lastsMs);
      environment.socket.close(1_000);
      waits.push(retryDelay(sink));
      environment.pass(retryDelay(sink));
      environment.socket.accept();
    }

    expect(waits).toEqual(expected);
  });

  test("after a long connection starts the back-off anew", () => {
    const { environment, sink } = connectLiveSource();
    environment.pass(5_000);
    environment.socket.close();
    expect(sink.lastStatus).toMatchObject({ attempt: 1 });
    expect([retryDelay(sink)]).toEqual(backoffDelays(1));
  });

  test("soon after it began makes an exporter that flaps wait longer each time", () => {
    const { environment, sink } = connectLiveSource();
    const waits: number[] = [];
    for (let i = 0; i < 8; i++) {
      environment.socket.send("{}");
      environment.socket.close();
      waits.push(retryDelay(sink));
      environment.pass(retryDelay(sink));
      environment.socket.accept();
    }

    expect(waits).toEqual(backoffDelays(8));
  });

  test("is opened again within a second as long as each connection brings a state", () => {
    const { environment, sink } = connectLiveSource();
    const state = JSON.stringify({ type: "state", data: { nodes: [{ uuid: "a" }] } });
    const waits = [...Array.from({ length: 30 }, () => state), '"state"', "{}"].map((wire) => {
      environment.socket.send(wire);
      environment.pass(1_200);
      environment.socket.close();
      const wait = retryDelay(sink);
      environment.pass(wait);
      environment.socket.accept();
      return wait;
    });

    expect(Math.max(...waits.slice(0, 30))).toBeLessThanOrEqual(1_000);
    expect(waits.slice(30)).toEqual(backoffDelays(4).slice(2));
  });
});
