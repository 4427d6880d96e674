import { expect, it } from "vitest";
import { connectionProblemOf } from "./connection-problem.ts";

it.each([
  ["CERT_HAS_EXPIRED", "linux", /^Renew it/],
  ["ERR_TLS_CERT_ALTNAME_INVALID", "linux", /^Use a host name/],
  ["DEPTH_ZERO_SELF_SIGNED_CERT", "linux", /NODE_EXTRA_CA_CERTS/],
  ["EHOSTUNREACH", "darwin", /Privacy & Security, Local Network/],
  ["EHOSTUNREACH", "linux", /allow the connection\?$/],
] as const)("advises on %s on %s", (code, platform, advice) => {
  const error = Object.assign(new Error(code), { code });
  expect(connectionProblemOf(error, "wss://a", platform).advice).toMatch(advice);
});
