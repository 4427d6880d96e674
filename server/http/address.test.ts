import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  addressesAmong,
  exporterUrl,
  hideSecrets,
  isLoopbackHost,
  isWildcard,
  outerHosts,
  reachableHost,
} from "./address.ts";

describe("the exporter that a user writes", () => {
  it.each([
    ["pfsd-1", "ws://pfsd-1:10100"],
    ["10.0.0.7:9000", "ws://10.0.0.7:9000"],
    ["::1", "ws://[::1]:10100"],
    ["[fe80::2]:99", "ws://[fe80::2]:99"],
    ["ws://host:10100", "ws://host:10100"],
    ["WSS://Host/raft?x=1#part", "wss://host/raft?x=1"],
    ["http://host:10100/", "ws://host:10100"],
    ["https://host/raft/", "wss://host/raft/"],
    ["host:1?token=t", "ws://host:1/?token=t"],
    ["host/?token=t", "ws://host:10100/?token=t"],
    ["  host:1  ", "ws://host:1"],
    ["ws://host:1.", "ws://host:1"],
    ["http://host:1/).", "ws://host:1"],
    [`ws://host:1/?token=${"0f".repeat(16)}).`, `ws://host:1/?token=${"0f".repeat(16)}`],
    ["ws://host:1/?token=s3cret.", "ws://host:1/?token=s3cret."],
    ["host.example.", "ws://host.example.:10100"],
    ["fe80::", "ws://[fe80::]:10100"],
  ])("%s means %s", (text, url) => {
    expect(exporterUrl(text)).toEqual({ ok: true, value: url });
  });

  it.each([
    "",
    "ftp://host",
    "host:99999",
    "host:0",
    "ws://[::1]:0",
    "12345",
    "host/path",
    "ws://",
    "ws://user:secret@host",
    'a"><script>',
    "a b",
  ])("%j gets a sentence", (text) => {
    const url = exporterUrl(text);
    expect(url.ok ? url.value : url.error).toMatch(/^[A-Z].*\.$/);
  });
});

describe("the addresses on a command line", () => {
  const form = fc.constantFrom(
    "#",
    "#:1",
    "http://#:1",
    "https://#:1/",
    "ws://#/a?token=t",
    "#:1?token=t",
    "#/?token=t",
  );

  it("are the same with commas as with spaces", async () => {
    await fc.assert(
      fc.property(form, fc.array(fc.ipV4(), { minLength: 1 }), (written, hosts) => {
        const words = hosts.map((host) => written.replace("#", host));
        expect([addressesAmong(words), addressesAmong([words.join()])]).toEqual([words, words]);
      }),
    );
  });

  it.each(["-", "a.log", "logs/a", "m?", "a:1 b.log", "server", ","])(
    "are not the files %s",
    (line) => {
      expect(addressesAmong(line.split(" "))).toBeUndefined();
    },
  );

  it("keep their hosts when their secrets are hidden", () => {
    expect(hideSecrets("ws://a/?access_token=x,ws://b/?token=y&n=1")).toBe(
      "ws://a/?access_token=***,ws://b/?token=***&n=1",
    );
  });
});

describe("hosts", () => {
  it.each(["localhost", "127.0.0.1", "127.8.9.1", "::1", "[::1]", "LOCALHOST", "a.localhost"])(
    "%s is this machine alone",
    (host) => expect(isLoopbackHost(host)).toBe(true),
  );

  it.each(["0.0.0.0", "10.0.0.1", "localhost.evil.example", "127.0.0.1.evil.example", "::2", ""])(
    "%j is not",
    (host) => expect(isLoopbackHost(host)).toBe(false),
  );

  it("a wildcard is reached by the loopback address", () => {
    expect(["0.0.0.0", "::", "10.0.0.1", "::2"].map(isWildcard)).toEqual([
      true,
      true,
      false,
      false,
    ]);

    expect(["0.0.0.0", "::", "10.0.0.1", "::2"].map(reachableHost)).toEqual([
      "127.0.0.1",
      "[::1]",
      "10.0.0.1",
      "[::2]",
    ]);
  });
});

it("names the hosts for other machines, with those of containers and VPNs last", () => {
  const ipv4 = (address: string, internal = false) => [
    { address, internal, family: "IPv4" as const, netmask: "", mac: "", cidr: null },
  ];
  const interfaces = {
    lo: ipv4("127.0.0.1", true),
    docker0: ipv4("172.17.0.1"),
    eth0: ipv4("169.254.3.4"),
    wlan0: ipv4("192.168.1.7"),
  };

  expect(outerHosts("0.0.0.0", interfaces)).toEqual(["192.168.1.7", "172.17.0.1"]);
  expect(outerHosts("fd00::7", interfaces)).toEqual(["[fd00::7]"]);
  expect(outerHosts("localhost", interfaces)).toEqual([]);
});
