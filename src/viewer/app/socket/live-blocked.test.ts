import { expect, test } from "vitest";
import { LOOPBACK, REMOTE, openLiveSource, retryDelay } from "#tests/support/app/live-fixture.ts";

const SECURE = { protocol: "https:", hostname: "raftglass.example" };

test("an https page may not open ws:// to the world", () => {
  const { environment, sink } = openLiveSource(REMOTE, { page: SECURE });
  environment.socket.close();
  expect(sink.lastStatus).toMatchObject({ type: "blocked", reason: "mixed-content" });
  environment.pass(60_000);
  expect(environment.sockets).toHaveLength(1);
});

test("a browser that throws at mixed content is understood", () => {
  const { environment, sink } = openLiveSource(REMOTE, { page: SECURE, throws: true });
  expect(sink.lastStatus).toMatchObject({ type: "blocked", reason: "mixed-content" });
  expect(environment.timers.size).toBe(0);
});

test("a browser that throws for another reason has a policy", () => {
  const { sink } = openLiveSource(REMOTE, { throws: true });
  expect(sink.lastStatus).toMatchObject({ type: "blocked", reason: "policy" });
});

test("this machine is tried from https too, though some browsers block it", () => {
  const { environment, sink } = openLiveSource(LOOPBACK, { page: SECURE });
  environment.socket.close();
  environment.pass(10);
  expect(sink.lastStatus).toMatchObject({ type: "offline", reason: "https-page" });
});

test("a local address from https is mixed content where the browser knows no permission", () => {
  const url = "ws://192.168.1.7:10100/";
  const without = openLiveSource(url, { page: SECURE });
  without.environment.socket.close();
  without.environment.pass(10);
  expect(without.sink.lastStatus).toMatchObject({ type: "blocked", reason: "mixed-content" });

  const granted = openLiveSource(url, { page: SECURE, permission: "granted" });
  granted.environment.socket.close();
  granted.environment.pass(10);
  expect(granted.sink.lastStatus).toMatchObject({ type: "offline", reason: "refused" });
});

test("a denied local network is reported, and tried again only on request", () => {
  const { environment, sink, open } = openLiveSource(LOOPBACK, {
    page: SECURE,
    permission: "denied",
  });

  environment.socket.close();
  environment.pass(10);
  expect(sink.lastStatus).toMatchObject({ type: "blocked", reason: "local-network" });
  expect(environment.probes).toHaveLength(0);
  environment.pass(60_000);
  expect(environment.sockets).toHaveLength(1);
  environment.permission = "granted";
  open.retry();
  environment.socket.accept();
  expect(sink.lastStatus?.type).toBe("open");
});

const HTTP = { protocol: "http:", hostname: "build-host" };

test("from http:// nobody has denied anything: an exporter that restarts is found again", () => {
  const { environment, sink } = openLiveSource("ws://192.168.1.7:10100/", {
    page: HTTP,
    permission: "insecure",
  });

  environment.socket.close();
  environment.pass(10);
  expect(sink.lastStatus).toMatchObject({ type: "offline", reason: "http-page", attempt: 1 });
  environment.pass(retryDelay(sink));
  environment.socket.accept();
  environment.socket.send("{}");
  environment.pass(60_000);
  environment.socket.close();
  environment.pass(retryDelay(sink));
  environment.socket.close();
  environment.pass(10);

  // It was reached before, so that the browser does not keep the page from it.
  expect(sink.lastStatus).toMatchObject({ type: "offline", reason: "refused" });
  environment.pass(retryDelay(sink));
  environment.socket.accept();
  expect(sink.lastStatus?.type).toBe("open");
});

test("an exporter that hangs after it was reached is no question of the browser", () => {
  const { environment, sink } = openLiveSource(LOOPBACK, { page: SECURE, permission: "prompt" });
  environment.socket.accept();
  environment.socket.send("{}");
  environment.pass(60_000);
  environment.socket.close();
  environment.pass(retryDelay(sink));
  expect(sink.lastStatus?.type).toBe("connecting");
  environment.pass(10_000);
  expect(sink.lastStatus).toMatchObject({ type: "offline", reason: "timeout" });
  expect(sink.statuses).not.toContainEqual(expect.objectContaining({ asking: true }));
});

test("while the browser asks the user, the attempt is not given up", () => {
  const { environment, sink } = openLiveSource(LOOPBACK, { page: SECURE, permission: "prompt" });
  environment.pass(10_001);
  expect(sink.lastStatus).toMatchObject({ type: "connecting", asking: true });
  environment.pass(40_000);
  environment.socket.accept();
  expect(sink.lastStatus?.type).toBe("open");
  expect(environment.sockets).toHaveLength(1);
});

test("a question that nobody answers ends too", () => {
  const { environment, sink } = openLiveSource(LOOPBACK, { page: SECURE, permission: "prompt" });
  environment.pass(60_000);
  expect(sink.lastStatus).toMatchObject({ type: "offline", reason: "timeout" });
  expect(environment.alive).toHaveLength(0);
});

test.each([
  ["ws://192.168.1.7:10100/", SECURE, "prompt", "no-permission"],
  [REMOTE, HTTP, "insecure", "http-page"],
  ["ws://build-host:10080/", HTTP, "insecure", "port"],
] as const)("a failure at %s names the browser", (url, page, permission, reason) => {
  const { environment, sink } = openLiveSource(url, { page, permission });
  environment.socket.close();
  environment.pass(10);
  expect(sink.lastStatus).toMatchObject({ reason });
});
