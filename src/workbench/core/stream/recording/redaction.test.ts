import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { START } from "#viewer/core/base/index.ts";
import { createLineWriter, redactRecording } from "./index.ts";
import { decode, redactFrame } from "#viewer/core/protocol/index.ts";

const event = (details: unknown): string =>
  JSON.stringify({ type: "event", data: { source: "a", target: "b", details } });
const PAIR = JSON.stringify({ key: "db/password", value: "MADEUP1" });
const MASKED_PAIR = PAIR.replace("MADEUP1", "***");
const token = (number: number): string => `hvs.MADEUPabcdefghijklmnop${number}`;

describe("a secret in a field's name", () => {
  it.each([
    ["nats://user:MADEUP@10.0.0.2:4222", "nats://user:***@10.0.0.2:4222"],
    ["/v1/kv?token=MADEUP", "/v1/kv?token=***"],
    [token(1), "***"],
    [PAIR, MASKED_PAIR],
  ])("is masked in %s", (name, masked) => {
    expect(redactFrame(event({ lag: { [name]: 3 } }))).toBe(event({ lag: { [masked]: 3 } }));
  });

  it("loses no field, and renames none that has no secret", () => {
    const leases = { [token(1)]: 1, "*** (2)": 2, [token(2)]: 3, "***": 4 };
    const masked = { "*** (3)": 1, "*** (2)": 2, "*** (4)": 3, "***": 4 };
    expect(redactFrame(event(leases))).toBe(event(masked));
  });
});

it.each([
  ["alone", (json: string) => json],
  ["between words", (json: string) => `[raft] apply ${json} at 7, then ${json}`],
  ["in quotes", (json: string) => `id="7" command=${JSON.stringify(json)}`],
  ["in a list that was cut off", (json: string) => `[${json},{"key":"a`],
  ["in quotes that were cut off", (json: string) => JSON.stringify(`[${json},{}]`).slice(0, -3)],
  ["after a stray quote", (json: string) => `path="C:\\" ${json}`],
  ["after a false start", (json: string) => `{"} ${json}`],
])("JSON in a text is masked %s", (_, within) => {
  const details = (json: string) => event({ command: within(json) });
  expect(redactFrame(details(PAIR))).toBe(details(MASKED_PAIR));
  expect(redactFrame(event(within(PAIR)))).toBe(event(within(MASKED_PAIR)));
});

describe("JSON in a text that is cut off anywhere", () => {
  const cuts = (items: readonly object[]): readonly string[] =>
    [JSON.stringify(items), JSON.stringify(JSON.stringify(items, null, 1))].flatMap((json) =>
      Array.from(json, (_, at) => `apply ${json.slice(0, at)}`),
    );

  it("shows no secret whose name is still there", () => {
    const items = [
      { key: "db/password", lease: 7, value: "MADEUP1", latest: 'a"MADEUP2' },
      { name: "API_TOKEN", value: "MADEUP3" },
      ["--verbose", "--token", "MADEUP4"],
    ];
    for (const text of cuts(items)) expect(redactFrame(event(text))).not.toContain("MADEUP");
  });

  it("stays whole if it has no secret", () => {
    const items = [
      { key: "db/password", lease: 7 },
      ["--name", "a", "--token-file", "/etc/token"],
      { value: "docker://nginx", key: "image" },
      { key: "user/7", value: 'say "hi" \\ é' },
    ];
    for (const text of cuts(items)) expect(redactFrame(event(text))).toBe(event(text));
  });
});

it.each([
  '[{"value":"§","name":"API_TOKEN"',
  '{"key":"db/password","value":"§\n{"key":"a","value":"b"}',
  '{"peer":"nats://user:§\n{"peer":"nats://host"}',
  '{"path":"C:\\\\","peer":"nats://user:§\n{"b":1}',
  '{"image":"a"} "pulled" docker://nginx:latest\nwith password=§',
])("masks only the secret in the damaged %j", (form) => {
  expect(redactFrame(event(form.replace("§", "MADEUP1")))).toBe(event(form.replace("§", "***")));
});

it.each([
  [String.raw`msg="login password=\"§\" ok"`, String.raw`MADEUP1\x01MADEUP2`],
  [String.raw`msg="login password=\"§\" ok"`, "MADEUP1\tMADEUP2"],
  [String.raw`msg="login \"bob\" password=§ ok"`, String.raw`MADEUP1\qMADEUP2`],
  [String.raw`msg="read \"a\" -----BEGIN PRIVATE KEY-----§"`, "MADEUP1\nMADEUP2"],
  ['["--token","§"]', "MADEUP1\nMADEUP2"],
])("masks all of a secret that JSON's grammar would break off, in %j", (form, secret) => {
  expect(redactFrame(event(form.replace("§", secret)))).toBe(event(form.replace("§", "***")));
});

it.each([
  '[INFO] pulling "web" from docker://nginx:latest\n[INFO] done',
  '[12:00] pulling "web" from docker://nginx:latest\n[12:01] done',
  String.raw`msg="pull \"web\" docker://nginx:latest\x1b[0m"`,
  'msg="pull \\"web\\" docker://nginx:latest\ndone"',
  '{"image":"a"} "pulled" docker://nginx:latest\n{"a":1}',
])("takes no image's tag for a cut-off password in %j", (text) => {
  expect(redactFrame(event(text))).toBe(event(text));
});

it.each([
  '{"key":"db/password","meta":{"name":"a","value":"b"},"value":"§"',
  '{"value":"§","meta":{"key":"pwd","value":"§"},"key":"db/password"',
  '{"key":"db/password","name":"a","value":"§"',
  '{"latest":"§","value":"§","key":"db/password"',
  '{"key":"db/password","note":"}","value":"§"',
  '{"key":"db/password","value":"§"} {"value":"b"',
  String.raw`"a\" "apply [\n \"--token\",\n \"§\"\n]"`,
])("finds the name of each secret in the damaged %j", (form) => {
  const details = (secret: string): string => event(form.replaceAll("§", secret));
  expect(redactFrame(details("MADEUP1"))).toBe(details("***"));
});

it("pairs fields outside braces only if commas join them", () => {
  const apart = event('"name":"token"\n"id":7\n\n"value":"harmless"');
  expect(redactFrame(apart)).toBe(apart);

  const joined = (secret: string): string => event(`"name":"token",\n"value":"${secret}"}`);
  expect(redactFrame(joined("MADEUP1"))).toBe(joined("***"));
});

it("masks all lines of a pair's value", () => {
  expect(redactFrame(event(PAIR.replace("MADEUP1", "MADEUP1\nMADEUP2")))).toBe(event(MASKED_PAIR));
});

describe("a URL that was cut off after its @", () => {
  it.each([
    "amqp://§@",
    '{"url":"amqp://user:§@…',
    '{"url":"amqp://§@...',
    "amqp://user:§@broker:5672?node=rabbit@... down",
    "jdbc:sqlserver://db:1433;password=§ peers=http://n1:2380,rabbit@...",
    '["nats://user:§@",',
    "peer=https%3A%2F%2Froot%3A§%40\nretrying",
    String.raw`nats://user:§@\nretrying`,
  ])("is masked in %j", (form) => {
    expect(redactFrame(event(form.replace("§", "MADEUP1")))).toBe(event(form.replace("§", "***")));
  });

  it.each(["ssh://git@", "unix://@", "https://social.example/@", "http://host:80/users/@"])(
    "stays whole in %j",
    (text) => {
      expect(redactFrame(event(text))).toBe(event(text));
    },
  );
});

it.each([
  [String.raw`?api_key=MADEUP1\nssl.password = MADEUP2 ok`, "?api_key=*** = *** ok"],
  [String.raw`pwd=MADEUP1\\ntoken="MADEUP2" ok`, 'pwd=***"***" ok'],
  [String.raw`pwd=MADEUP1\ntoken=MADEUP2 ok`, "pwd=*** ok"],
  [String.raw`pwd=MADEUP1\nMADEUP2 ok`, "pwd=*** ok"],
])("a secret hides no other behind an escaped line break in %j", (text, masked) => {
  expect(redactFrame(event(text))).toBe(event(masked));
});

it("masks a pair in quotes that were cut off within another secret", () => {
  const cut = JSON.stringify(`[${PAIR},{"password":"MADEUP2`).slice(0, -1);
  expect(redactFrame(event(`${cut}\n${JSON.stringify([PAIR])}`))).not.toContain("MADEUP");
});

it("64-bit numbers in a text stay exact beside a secret", async () => {
  const integer = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 64n });
  await fc.assert(
    fc.property(integer, (id) => {
      const ids = `"from":${id},"ids":[${id + 1n},1000000000000000],"note":"lease ${id}"`;
      const inner = (pair: string) => `{${ids},"put":${pair}}`;
      const details = (pair: string) => event(`${inner(pair)} ${JSON.stringify(inner(pair))}`);
      expect(redactFrame(details(PAIR))).toBe(details(MASKED_PAIR));
    }),
  );
});

it("a long number in a text is masked if it is the secret", () => {
  const details = 'put {"key":"db/password","value":"1234567890123456789"}';
  expect(redactFrame(event(details))).not.toMatch(/\d{16}/);
});

describe("a long list of shortened JSON", () => {
  const entries = '{"key":"k","values":["a",… '.repeat(500);

  it("stays whole", () => {
    const wire = event(`apply ${entries} term=3`);
    expect(redactFrame(wire)).toBe(wire);
  });

  it.each(['{"value":"MADEUP2","ke', '{"url":"amqp://MADEUP2', String.raw`:MADEUP2@broker\"}`])(
    "loses its end if it has a secret, since another may be left of %j",
    (remnant) => {
      const masked = redactFrame(event(`apply ${PAIR} ${entries}${remnant}`));
      expect(masked).not.toContain("MADEUP");
      expect(masked).toContain(JSON.stringify(`apply ${MASKED_PAIR} {"key":"k",`).slice(0, -1));
      expect(redactFrame(masked)).toBe(masked);
    },
  );

  it("is masked only once, wherever it loses its end", () => {
    const line = JSON.stringify({ cmd: PAIR }).split("MADEUP")[0];
    for (let before = 0; before < 16; before += 1) {
      const text = `${PAIR}${'{"a":… '.repeat(before)}\n${`${line}\n`.repeat(20)}`;
      const masked = redactFrame(event(text));
      expect(redactFrame(masked)).toBe(masked);
    }
  });
});

describe.each([
  ["Go's %q", (n: number) => `["SET" "key${n}" "v"]`],
  ["Go's %+v", (n: number) => `{Key:"k${n}" Values:["a" "b"]}`],
  ["Python's sets", (n: number) => `{"key${n}", "b"}`],
])("a long list in the form of %s", (_, entry) => {
  const entries = Array.from({ length: 500 }, (__, n) => entry(n)).join(" ");

  it("stays whole", () => {
    const wire = event(`apply ${entries} term=3`);
    expect(redactFrame(wire)).toBe(wire);
  });

  it("loses only the secret that follows it", () => {
    const details = (pair: string) => event(`apply ${entries}\n${pair} term=3`);
    expect(redactFrame(details(PAIR))).toBe(details(MASKED_PAIR));
  });
});

it("each applied command of a batch gets one hash if it has a secret, and none otherwise", () => {
  const applied = (command: unknown) => ({ applied: 7, command });
  const hashed = (masked: unknown) =>
    applied({
      masked,
      hash: expect.stringMatching(/^\w{16}$/) as string,
      hashedBy: expect.any(String) as string,
    });
  const commands = ["put key=a", "put password=MADEUP", applied({ token: "MADEUP" })];
  expect(JSON.parse(redactFrame(JSON.stringify(commands.map(applied))))).toEqual([
    applied("put key=a"),
    hashed("put password=***"),
    hashed(applied({ token: "***" })),
  ]);
});

it("a frame without a secret stays byte for byte", () => {
  const wire = event({ token: true, command: 'put { "key": "x", "n": 12345678901234567890 }' });
  expect(redactFrame(` ${wire}\n`)).toBe(` ${wire}\n`);
});

it("no secret is left, wherever it is nested, and masking again changes nothing", async () => {
  const word = fc.stringMatching(/^MADEUP[a-z\d]{20}$/);
  const text = fc
    .tuple(fc.constantFrom("nats://user:#@host:4222", "hvs.#", "http://host/?token=#"), word)
    .map(([form, secret]) => form.replace("#", secret));

  const secret = fc.oneof(
    text,
    fc.array(text, { minLength: 1 }).map((names) => Object.fromEntries(names.map((n) => [n, 1]))),
    word.map((value) => ({ key: "db/password", value })),
    word.map((value) => ({ name: "API_TOKEN", value })),
    word.map((value) => ({ password: value })),
  );

  const wrapping = fc.constantFrom<(inner: unknown) => unknown>(
    (inner) => ({ type: "apply", command: inner }),
    (inner) => [1, inner],
    (inner) => JSON.stringify(inner),
    (inner) => `apply ${JSON.stringify(inner, null, 1)} (entry 7)`,
    (inner) => ({ [JSON.stringify(inner)]: true }),
  );

  await fc.assert(
    fc.property(secret, fc.array(wrapping, { maxLength: 4 }), (inner, wrappings) => {
      const wire = event(wrappings.reduce<unknown>((value, wrap) => wrap(value), inner));
      const masked = redactFrame(wire);
      expect(masked).not.toContain("MADEUP");
      expect(decode(masked)).toMatchObject([{ ok: true }]);
      expect(redactFrame(masked)).toBe(masked);
      expect(redactFrame(JSON.stringify({ past: [wire] }))).toBe(
        JSON.stringify({ past: [masked] }),
      );
      const line = createLineWriter()(START, "f", wire);
      expect(line).not.toContain("MADEUP");
      expect(redactRecording(createLineWriter("input")(START, "f", wire))).toBe(line);
    }),
  );
});

// Quadratic work would take minutes on each of these.
describe("hostile input", { tags: "long" }, () => {
  it.each(['{"', '{""}', '"\\', '["a",', "{ ", '{"a":1}'])("of many times %s is masked", (part) => {
    expect(redactFrame(event(`password=MADEUP ${part.repeat(300_000)}`))).not.toContain("MADEUP");
  });

  it.each(['{"a":', '["a",', '\\"', '["[",'])("hides no pair behind many times %s", (part) => {
    const wire = event(`${part.repeat(300_000)}\n${PAIR}`);
    expect(redactFrame(wire).includes("MADEUP")).toBe(false);
  });

  it("with a long name for a long list is masked", () => {
    const details = (last: string) =>
      event({ ["n".repeat(500_000)]: [...Array.from({ length: 100_000 }, () => "a"), last] });
    expect(redactFrame(details(token(1))) === details("***")).toBe(true);
  });

  it("with many names that become equal keeps them all", () => {
    const names = Array.from({ length: 50_000 }, (_, at) => [token(at), at] as const);
    const masked = redactFrame(JSON.stringify(Object.fromEntries(names)));
    expect(Object.keys(JSON.parse(masked) as object)).toHaveLength(names.length);
    expect(masked).not.toContain("MADEUP");
  });

  it.each(["past", "command"])("that nests texts in %s exhausts no stack", (field) => {
    // These escapes, unlike `\"`, don't double in length at each level.
    const quoted = (json: string): string =>
      `"${json.replaceAll("\\", "\\u005c").replaceAll('"', "\\u0022")}"`;
    let wire = '"password=MADEUP"';
    for (let level = 0; level < 100; level += 1) {
      wire = `{"${field}":${"[".repeat(190)}${quoted(wire)}${"]".repeat(190)}}`;
    }
    expect(redactFrame(wire)).not.toContain("MADEUP");
  });
});

it.each([
  {
    headers: [
      ["Accept", "*/*"],
      ["Authorization", "MADEUP"],
    ],
    network: [["auth", "db"]],
  },
  { secret: { value: "MADEUP" }, limit: { value: "5" } },
  { acl: { tokens: { agent: "MADEUP" } } },
])("a value is masked if the name of its secret stands apart, in %j", (payload) => {
  expect(redactFrame(event(payload))).toBe(event(payload).replace("MADEUP", "***"));
});
