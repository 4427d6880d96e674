import * as fc from "fast-check";
import { expect, it } from "vitest";
import { PRINTED_SECRETS } from "#tests/support/core/printed-secrets.ts";
import { maskField, maskSecrets } from "./secrets.ts";
import { displayText } from "./text.ts";

it.each(PRINTED_SECRETS)("masks the secret and nothing else in %s", (form) => {
  for (const text of [form, JSON.stringify(form), JSON.stringify(JSON.stringify(form))]) {
    const masked = text.replaceAll("§", "***");
    expect(maskSecrets(text.replaceAll("§", "zBSHwivRLencYvpU18"))).toBe(masked);
    expect(maskSecrets(masked)).toBe(masked);
  }
});

it.each([
  ["password: hunter", "password: ***"],
  ['password="a \\"b\\" c" user=d', 'password="***" user=d'],
  ['password="cut o', 'password="***'],
  ["--password=a,b;c&d --name=e", "--password=*** --name=e"],
  ["password=simple-1 a", "password=*** a"],
  ["GET /a?sig=abc&b=1", "GET /a?sig=***&b=1"],
  ["signature: zBSHwivRLencYvpU18 b", "signature: *** b"],
  ["KEY=hunter2 b", "KEY=*** b"],
  ["key: AAAAAAAAAAAAAAAAAAAAAA== b", "key: *** b"],
  ["password:abc b", "password:*** b"],
  ["token:hunter2 b", "token:*** b"],
  ["token= hunter2 b", "token= *** b"],
  ['the token is "abc" b', 'the token is "***" b'],
  ["-encrypt=/ab/cd+ef== -server", "-encrypt=*** -server"],
  ["amqp://a:p@s/s@b:5672,amqp://c:d@e", "amqp://a:***@b:5672,amqp://c:***@e"],
  ["nats://a:p@b:1,nats://c:2", "nats://a:***@b:1,nats://c:2"],
  ["cannot parse me:p@ss/w0rd@10.0.0.9:2379", "cannot parse me:***@10.0.0.9:2379"],
  ["dial nats://a:cutOf", "dial nats://a:***"],
  ["to=nats%3A//a%3Ahunter2%40b%3A4222&c=%2F", "to=nats%3A//a%3A***%40b%3A4222&c=%2F"],
  ["/nats:%2F%2Fa:hunter2@b", "/nats:%2F%2Fa:***@b"],
  ["nats%3A%2F%2Fhunter2%40b%3A4222", "nats%3A%2F%2F***%40b%3A4222"],
  ["to a%3Ahunter2%40b%3A2379", "to a%3A***%40b%3A2379"],
  ["amqp%3A%2F%2Fa%3Ap%2540s%252Fs%40b", "amqp%3A%2F%2Fa%3A***%40b"],
  ["dial nats%3A%2F%2Fa%3AcutOf", "dial nats%3A%2F%2Fa%3A***"],
  ["http://a%40corp:p%40ss@b", "http://a%40corp:***@b"],
  ["http:\\u002f\\u002fa:hunter2\\u0040b", "http:\\u002f\\u002fa:***\\u0040b"],
  ["http\\x3a//a\\x3ahunter2\\x40b", "http\\x3a//a\\x3a***\\x40b"],
  ["http:\\\\\\/\\\\\\/a:hunter2@b", "http:\\\\\\/\\\\\\/a:***@b"],
  ["http:&#x2F;&#x2F;a&#58;hunter2&#64;b", "http:&#x2F;&#x2F;a&#58;***&#64;b"],
  ["amqp:\\/\\/a:p:\\/\\/w@b", "amqp:\\/\\/a:***@b"],
  ["amqp:\\/\\/a:p:\\/\\/q:\\/\\/r:\\/\\/s@b", "amqp:\\/\\/a:***@b"],
  ["nats:\\/\\/a:p@b:1,nats:\\/\\/c:2", "nats:\\/\\/a:***@b:1,nats:\\/\\/c:2"],
  ["open app:hunter2@db.example/orders?tls=1", "open app:***@db.example/orders?tls=1"],
  ["dsn=app:p@ss@localhost/orders", "dsn=app:***@localhost/orders"],
  ["app:hunter2@/orders", "app:***@/orders"],
  ["redis://:12345@a", "redis://:***@a"],
  ["Cookie: a=1; b=2 failed", "Cookie: *** failed"],
  [`with hvs.${"aB3".repeat(9)} failed`, "with *** failed"],
  ["got eyJhbGciOiJub25lIn0.eyJhIjoxfQ.c2ln back", "got *** back"],
  [
    "-----BEGIN EC PRIVATE KEY-----\nMH+c=\n-----END",
    "-----BEGIN EC PRIVATE KEY-----***\n-----END",
  ],
])("masks %s", (text, masked) => {
  expect(maskSecrets(text)).toBe(masked);
});

it.each([
  "simple token is not cryptographically signed",
  "bootstrap data already found and encrypted with different token",
  "failed to parse jwt token: crypto/rsa: verification error",
  "open /var/lib/rancher/k3s/server/token: no such file or directory",
  "failed to read password: permission denied",
  'range key:"/registry/secrets/a" key=leader',
  "--kubelet-client-key=/etc/tls/client.key --token-file /etc/token --client-cert-auth=true",
  "Encrypt: Gossip: false, TLS-Outgoing: false",
  "Route Error 'Authorization Violation'",
  "W | auth: simple token is not signed",
  "dial tcp vault-secret:8201: connection refused",
  "http://10.0.0.1:15672/api/nodes/rabbit@a and ssh://me@host/var/log",
  "voters 1@a:9093,2@b:9093 of node:rabbit@c and etcd:v3.5@sha256:12ab",
  "http://a:15672/api/nodes/rabbit%40a?peer=http%3A%2F%2Fb%3A2380%2Fraft&by=me%40c",
  "mailto:me@example.org, node:rabbit@a.example and dir:/var/lib/rabbit@a/quorum",
  "token= leader=a",
  "auth:n1 leads",
  "PUT KEY=a, /put?key=a and set --key a",
  "ssl.key.password = [hidden]",
  "--token is required",
  "--token --name a",
  "--token must be set",
  "bypass=always",
  "first compass=north, and the testpass is over",
  '[["auth","db"],["S1","S2"]] <key>name</key> <token> is missing',
  '{"name":"HOME","value":"/root"} {"limit":{"value":"5"}} tokens {"input":5}',
  "signature: mismatch",
  "key: customers/1234",
  "token, leader and term",
  'auth "simple-name"',
  'secret:{"name":"a"}',
])("keeps %s", (text) => {
  expect(maskSecrets(text)).toBe(text);
});

it("masks only the passwords among escaped URLs, however each is escaped", async () => {
  const escape = fc.constantFrom<(url: string) => string>(
    (url) => url,
    encodeURIComponent,
    (url) => encodeURIComponent(encodeURIComponent(url)),
    (url) => url.replaceAll("/", "\\/").replaceAll(":", "\\u003a"),
    (url) => url.replaceAll(":", "&#58;").replaceAll("@", "&#x40;"),
  );

  const url = fc.constantFrom(
    "https://app.example/login",
    "http://10.0.0.1:2380/zürich/🙂",
    "amqp://guest:SLOT@mq:5672",
    "nats://SLOT@10.0.0.2:4222",
    "root:SLOT@db:3306",
  );

  await fc.assert(
    fc.property(fc.array(fc.tuple(escape, url)), (urls) => {
      const text = urls.map(([escaped, each]) => escaped(each)).join(" ");
      expect(maskSecrets(text.replaceAll("SLOT", "hunter2"))).toBe(text.replaceAll("SLOT", "***"));
    }),
  );
});

it("masks thousands of secrets in one text, and keeps all between them", () => {
  const lines = (secret: string): string =>
    Array.from({ length: 5_000 }, (_, n) => `a%3A%2F%2Fu%3A${secret}%40b${n} pwd=${secret}`).join(
      "\n",
    );
  expect(maskSecrets(lines("hunter2"))).toBe(lines("***"));
});

it.each([
  ["password", "hunter2", "***"],
  ["db/password", 'a "b" c', "***"],
  [`/config/${"tenant/".repeat(50)}api_key`, "hunter2", "***"],
  ["--token", "hunter2", "***"],
  ["Unseal Key 1", "hunter2", "***"],
  ["tokens", "hunter2", "***"],
  ["password", "", ""],
  ["password", "none", "none"],
  ["key", "user/7", "user/7"],
  ["keyspace", "orders", "orders"],
  ["client-key", "/etc/tls/client.key", "/etc/tls/client.key"],
  ["password/changed", "yesterday", "yesterday"],
  ["token-url", "https://a:hunter2@b", "https://a:***@b"],
])("turns the field %s with the value %j into %j", (name, value, masked) => {
  expect(maskField(name, value)).toBe(masked);
});

it("masks before it cuts a text for display", () => {
  expect(displayText("nats://a:longpassword@example.org", 14)).toBe("nats://a:***@e…");
});
