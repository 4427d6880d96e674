import { expect, test } from "vitest";
import { readAddress, withSavedPlace } from "./page-address.ts";
import { addressOfFrame, localPrefixOf, placeInLink } from "./shared-address.ts";

test.each([
  ["http://127.0.0.1:10101/#lesson=election", "127.0.0.1"],
  ["http://localhost:5173/", "localhost"],
  ["http://[::1]:10101/", "[::1]"],
  ["file:///home/ada/raft.html#run=x", "file:"],
  ["https://localhost.example/raft.html", undefined],
  ["http://10.0.0.7:10101/", undefined],
])("the local beginning of %s is %s", (link, beginning) => {
  expect(localPrefixOf(link)).toBe(beginning);
});

test("a saved classroom keeps the lecture and its step, and no token or exporter", () => {
  const link = "http://a:1/?token=t&exporter=b&lecture=election/votes,run/1&run=r.1#lesson=run/1";
  const place = placeInLink(link);
  expect(place).not.toMatch(/token|exporter/);
  const opened = withSavedPlace("https://uni.example/f/7/raft.html?download=0", place);
  expect(opened).toContain("/f/7/raft.html?download=0&");
  expect(readAddress(opened)).toEqual({
    ...readAddress(link),
    exporter: undefined,
    token: undefined,
  });
});

test.each(["file:///raft.html#lesson=votes", "file:///raft.html?lecture=election/votes"])(
  "%s wins over the place that was saved",
  (href) => expect(withSavedPlace(href, "?lecture=a/b#lesson=a/b")).toBe(href),
);

test.each([
  ["https://a/r.html#run=x", "https://a/r.html?embed#run=x"],
  ["https://a/?embed&id=3#run=x", "https://a/?id=3&embed#run=x"],
  ["https://a/?lecture=a/b,run/1&run=x&projector#lesson=a/b", "https://a/?embed#lesson=a/b"],
  ["https://a/?lecture=run&run=x#lesson=run/1", "https://a/?lecture=run&run=x&embed#lesson=run/1"],
])("the frame of %s shows %s", (link, frame) => {
  expect(addressOfFrame(link)).toBe(frame);
});
