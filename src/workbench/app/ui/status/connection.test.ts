import { describe, expect, test } from "vitest";
import { INITIAL_STATE } from "#tests/support/app/fake-store.ts";
import { duration, instant } from "#viewer/core/base/index.ts";
import type { BlockedReason, OfflineReason, SourceStatus } from "#viewer/app/socket/index.ts";
import type { Connection, SourceName, AppState } from "../../store/index.ts";
import { NO_COUNTS } from "#workbench/core/stream/stream-state/index.ts";
import { LIVE, fakeSession } from "#tests/support/app/fake-session.ts";
import { connectionOf } from "./index.ts";

const RECORDING: SourceName = { type: "recording", title: "Three crashes" };

function at(now: number, state: Partial<AppState>, name: SourceName = LIVE): Connection {
  const session = fakeSession(() => instant(now), name);
  return connectionOf({ ...INITIAL_STATE, session, ...state }, instant(now));
}

const OPEN: SourceStatus = { type: "open", at: instant(1_000) };
/** A source that usually pauses for a second; its last message came at 5 s. */
const RECEIVED: Partial<AppState> = {
  status: OPEN,
  openedAt: instant(1_000),
  lastFrameAt: instant(5_000),
  lastMessageAt: instant(5_000),
  usualInterval: duration(1_000),
};
const REFUSED: Partial<AppState> = {
  ...RECEIVED,
  lastMessageAt: undefined,
  counts: {
    ...NO_COUNTS,
    refused: 1,
    refusals: [
      { at: instant(5_000), number: 1, reason: "not-json", sentence: "No JSON.", excerpt: "hi" },
    ],
  },
};

describe("an open connection", () => {
  test.each([
    ["live while messages come", 7_400, RECEIVED, "live", "live", false],
    ["quiet, and not greyed, after longer than usual", 7_500, RECEIVED, "quiet", "quiet", false],
    ["silent and greyed when it may be dead", 20_000, RECEIVED, "silent", "silent", true],
    [
      "waiting and still greyed before its first message",
      1_500,
      { ...RECEIVED, lastMessageAt: undefined, lastFrameAt: instant(500) },
      "connecting",
      "waiting",
      true,
    ],
    [
      "quiet and greyed when the first message does not come",
      5_000,
      { ...RECEIVED, lastMessageAt: undefined, lastFrameAt: instant(500) },
      "quiet",
      "waiting",
      true,
    ],
    [
      "silent when it never says anything",
      40_000,
      { status: OPEN, openedAt: instant(1_000) },
      "silent",
      "silent",
      true,
    ],
    [
      "quiet when for a while nothing that comes is understood",
      8_000,
      { ...RECEIVED, lastFrameAt: instant(7_900) },
      "quiet",
      "quiet",
      false,
    ],
    [
      "not an exporter, and greyed, when only garbage has come for long",
      25_000,
      { ...RECEIVED, lastFrameAt: instant(24_900) },
      "not-an-exporter",
      "not understood",
      true,
    ],
    [
      "no exporter when nothing that came was understood",
      5_100,
      REFUSED,
      "not-an-exporter",
      "not an exporter",
      true,
    ],
    [
      "live when some of it was understood",
      5_100,
      { ...REFUSED, lastMessageAt: instant(5_000) },
      "live",
      "live",
      false,
    ],
    [
      "not blamed for what an earlier connection sent",
      9_000,
      { ...REFUSED, openedAt: instant(8_000) },
      "connecting",
      "waiting",
      true,
    ],
  ] as const)("is %s", (_, now, appState, state, badge, isStale) => {
    expect(at(now, appState)).toMatchObject({ state, badge, isStale });
  });

  test("is silent for possible reasons", () => {
    const { sentence, advice, canRetry, retryLabel } = at(25_900, RECEIVED);
    expect(sentence).toBe("host:10100 has stopped sending.");
    expect(advice).toBe(
      "The exporter may have nothing to say or be dead. If it serves only one viewer, " +
        "perhaps another viewer took the stream. Reconnecting takes it back.",
    );
    expect([canRetry, retryLabel]).toEqual([true, "Reconnect"]);
  });

  test("that sends only what can't be understood says so", () => {
    const { sentence } = at(25_900, { ...RECEIVED, lastFrameAt: instant(25_800) });
    expect(sentence).toBe("host:10100 still sends, but for 20 s nothing could be understood.");
  });

  test("is measured by its own pace", () => {
    const state = { ...RECEIVED, usualInterval: duration(60_000) };
    expect(at(60_000, state).state).toBe("live");
    expect(at(5_000 + 150_000, state).state).toBe("quiet");
    expect(at(5_000 + 600_000, state).state).toBe("silent");
  });
});

function offline(reason: OfflineReason, rest: object = {}): SourceStatus {
  return { type: "offline", at: instant(0), attempt: 1, reason, ...rest };
}

describe("no connection", () => {
  test.each(["http-page", "https-page", "no-permission"] as const)(
    "because of %s suspects the browser, if the exporter has never answered",
    (reason) => {
      expect(at(1_000, { status: offline(reason) }).sentence).toContain("the browser blocks it");
    },
  );

  test.each([
    ["refused", "unreachable", "host:10100 no longer answers."],
    ["no-websocket", "not-an-exporter", "Something answers at host:10100, but opens no"],
    ["http-page", "unreachable", "host:10100 no longer answers."],
    ["https-page", "unreachable", "host:10100 no longer answers."],
    ["no-permission", "unreachable", "host:10100 no longer answers."],
    ["file-page", "refused", "host:10100 answers, but it refused this page."],
    ["timeout", "offline", "host:10100 did not answer in time."],
    ["lost", "offline", "The connection to host:10100 broke."],
    ["closed", "offline", "host:10100 closed the connection."],
    ["no-network", "offline", "This device has no network."],
    ["hidden", "offline", "The page is hidden, so it does not connect."],
  ] as const)("because of %s is %s", (reason, state, sentence) => {
    const connection = at(1_000, {
      ...RECEIVED,
      status: offline(reason, { retryAt: instant(3_400) }),
    });
    expect(connection).toMatchObject({ state, isStale: true, canRetry: true, countdownMs: 2_400 });
    expect(connection.sentence).toContain(sentence);
    expect(connection.advice).not.toBe("");
  });

  test("from the beginning asks whether the exporter runs", () => {
    const { sentence, advice } = at(0, { status: offline("refused") });
    expect(sentence).toBe("No connection to host:10100: is pfsd running with -enable-export?");
    expect(advice).toContain("Check host, port and firewall");
  });

  test("names a proxy and a hanging exporter, which look like others from a browser", () => {
    const status = offline("no-websocket");
    expect(at(0, { status }).advice).toMatch(
      /token.* port.* proxy.* Origin.*raftglass doctor host:10100/,
    );
    expect(at(0, { ...RECEIVED, status }).advice).toMatch(/^A proxy may answer/);
    expect(at(0, { status: offline("timeout") }).advice).toContain("The exporter may hang");
  });

  test("counts down to zero, and not at all while no attempt is planned", () => {
    const waiting = { status: offline("lost", { retryAt: instant(3_000) }) };
    expect(at(9_000, waiting).countdownMs).toBe(0);
    expect(at(9_000, { status: offline("lost") })).not.toHaveProperty("countdownMs");
  });

  test("repeats the exporter's own words, made harmless and cut", () => {
    const closeText = `\u202e${"x".repeat(500)}`;
    const { sentence } = at(0, { status: offline("closed", { code: 1_001, closeText }) });
    expect(sentence).toMatch(
      /^host:10100 closed the connection with code 1001: “\ufffdx{100,}…”\.$/,
    );
    expect(sentence.length).toBeLessThan(200);
  });

  test("over TLS, the certificate is a reason to look at", () => {
    const name: SourceName = { type: "live", url: "wss://host/" };
    expect(at(0, { status: offline("refused") }, name).advice).toContain("certificate");
    expect(at(0, { status: offline("refused") }).advice).not.toContain("certificate");
  });

  test.each([
    ["mixed-content", "a page from https:// may not open ws://"],
    ["local-network", "keeps this page from your local network"],
    ["policy", "The browser refused to connect to host:10100."],
  ] satisfies [BlockedReason, string][])("blocked by %s gives the reason", (reason, sentence) => {
    const connection = at(0, { status: { type: "blocked", at: instant(0), reason } });
    expect(connection).toMatchObject({
      state: "blocked",
      badge: "blocked",
      isStale: true,
      canRetry: true,
    });
    expect(connection.sentence).toContain(sentence);
  });

  test("ended by the exporter quotes its reason, and can be retried", () => {
    const connection = at(0, {
      ...RECEIVED,
      status: { type: "ended", at: instant(0), closeText: "done" },
    });
    expect(connection).toMatchObject({ state: "ended", isStale: true, canRetry: true });
    expect(connection.sentence).toBe("host:10100 ended the stream: “done”.");
  });

  test("yet: it is connecting, and what is on the page is old", () => {
    const first = at(0, { status: { type: "connecting", at: instant(0), attempt: 1 } });
    expect(first).toMatchObject({
      state: "connecting",
      isStale: true,
      canRetry: false,
      advice: "",
    });

    const asking = at(0, {
      status: { type: "connecting", at: instant(0), attempt: 1, asking: true },
    });
    expect(asking.advice).toContain("the exporter may hang");
    expect(asking.advice).toContain("allow it");
    expect(at(0, {}).state).toBe("connecting");
  });
});

describe("a recording", () => {
  test("plays, is never called live, and is greyed in a long silence", () => {
    expect(at(5_000, RECEIVED, RECORDING).isStale).toBe(false);
    const connection = at(1_000_000, RECEIVED, RECORDING);
    expect(connection).toMatchObject({ state: "playing", badge: "playing", isStale: true });
  });

  test("that is over can be played again", () => {
    const connection = at(0, { status: { type: "ended", at: instant(0) } }, RECORDING);
    expect(connection).toMatchObject({ state: "ended", badge: "over", retryLabel: "Play again" });
    expect(connection.sentence).toBe("The recording is over.");
  });
});

test("with nothing open there is nothing to grey and nothing to retry", () => {
  expect(connectionOf(INITIAL_STATE, instant(0))).toMatchObject({
    canRetry: false,
    isStale: false,
  });
});
