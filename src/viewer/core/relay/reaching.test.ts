import { expect, it } from "vitest";
import { hasBlockedPort, shellAddress } from "./reaching.ts";

it.each([
  ["ws://a:10080", true],
  ["wss://[::1]:6000/x", true],
  ["ws://[::1]/", false],
  ["ws://a:10100/b:6000", false],
])("knows whether browsers block %s", (url, isBlocked) => {
  expect(hasBlockedPort(url)).toBe(isBlocked);
});

it.each([
  ["ws://a:10100/", "a:10100"],
  ["ws://a/", "ws://a"],
  ["wss://a:8443", "wss://a:8443"],
  ["ws://a:1/?token=secret", "ADDRESS"],
  ["ws://a$(b):1/", "ADDRESS"],
])("writes %s for a shell as %s", (url, word) => {
  expect(shellAddress(url)).toBe(word);
});
