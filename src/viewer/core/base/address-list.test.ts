import { expect, it } from "vitest";
import { joinAddresses, splitAddresses } from "./address-list.ts";

it.each([
  ["a,b:1, [::1]:2,", ["a", "b:1", "[::1]:2"]],
  ["ws://a:1,b", ["ws://a:1", "b"]],
  ["ws://a:1/,b:2", ["ws://a:1/", "b:2"]],
  ["ws://a/?token=x,y,wss://b/c,d", ["ws://a/?token=x,y", "wss://b/c,d"]],
  ["ws://a/one,two?hosts=b:1,c:2,", ["ws://a/one,two?hosts=b:1,c:2,"]],
  ["ws://proxy/?to=ws://a,ws://b", ["ws://proxy/?to=ws://a,ws://b"]],
  ["ws://proxy/?to=ws://a, ws://b", ["ws://proxy/?to=ws://a", "ws://b"]],
])("splits %s", (text, addresses) => {
  expect(splitAddresses(text)).toEqual(addresses);
  expect(splitAddresses(joinAddresses(addresses))).toEqual(addresses);
});
