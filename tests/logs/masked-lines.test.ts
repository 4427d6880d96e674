/** Masking may cost a quoted word but never a fact, and no fact carries a secret. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { maskSecrets } from "#viewer/core/base/index.ts";
import { saidOf } from "#diagnosis/core/logs/read/records/wording.ts";
import { ANY_SYSTEM, SYSTEMS } from "#diagnosis/core/logs/read/systems/index.ts";
import { shortOrLong } from "../support/core/long.ts";
import { PRINTED_SECRETS } from "../support/core/printed-secrets.ts";
import { readLines, terminalTextOf } from "../support/server/log-samples.ts";
import { answerTo } from "../support/server/paste-answer.ts";

const TIME = "2026-01-05T10:00:08.400Z";
const SECRET = "zQzQzQzQzQzQzQzQzQ";

/** The facts and signs of these lines, as JSON. */
function parsed(lines: readonly string[]): string {
  const { facts, signs, unreadCount } = readLines({ "a.log": lines });
  return JSON.stringify({
    facts: facts.map(({ fact, term, member, group }) => ({ fact, term, member, group })),
    signs: signs.map(({ sign }) => sign),
    unreadCount,
  });
}

const QUEUE = "<0.7.0> queue 'reset_§' in vhost 'shop':";

it.each([
  `${TIME} [info] ${QUEUE} detected a new leader {shop_reset_§,rabbit@b} in term 3`,
  `${TIME} [info] ${QUEUE} granting vote for {'%2F_§','rabbit@b-1'} with {9,2} for term 3`,
  `${TIME} [info] <0.7.0> queue 'a' in vhost 'my_§': candidate -> leader in term: 3`,
  `${TIME} some prefix ${QUEUE} detected a new leader {shop_§,rabbit@b} in term 3`,
  `${TIME} [ERROR] raft: failed to heartbeat to: peer=db-§:8300 error="connection refused"`,
  `{"@level":"error","@message":"failed to heartbeat to","@module":"raft","@timestamp":"${TIME}",` +
    '"error":"dial tcp db-§:8300: connection refused","peer":"db-§:8300"}',
])("reads the same facts whatever the name in %s", (line) => {
  // Repeated lines take a shortcut.
  const withName = (name: string) => parsed(Array(4).fill(line.replaceAll("§", name)));
  expect(withName("orders")).toContain("orders");
  for (const name of ["password", "token", "secret", "auth", "api_key", "cookie"]) {
    expect(withName(name)).toBe(withName("orders").replaceAll("orders", name));
  }
});

it("names the leader of a queue called reset_password", () => {
  const head = `${TIME} [info] ${QUEUE.replace("§", "password")}`;
  const logs = readLines({
    "rabbit@b.log": [`${head} candidate -> leader in term: 3`],
    "rabbit@c.log": [`${head} detected a new leader {shop_reset_password,rabbit@b} in term 3`],
  });
  expect(terminalTextOf(logs)).toMatch(/^rabbit@b leads[^*]*$/);
});

it.each([
  `[ERROR] password: ${SECRET} The swarm does not have a leader.`,
  `raft: invalid auth token: ${SECRET} received msgApp rejection(lastindex: 7) from fd422379fda50e48 for index 9`,
])("doesn't take a secret for a module's message or a member in %s", (line) => {
  const lines = [`${TIME} ${line}`];
  expect(parsed(lines) + terminalTextOf(readLines({ "a.log": lines }))).not.toContain("zQ");
});

it(
  "keeps a secret out of facts and quotes, wherever it stands in a line",
  { tags: "long", timeout: 120_000 },
  async () => {
    const samples = [...SYSTEMS.flatMap(({ signs = [] }) => signs), ...ANY_SYSTEM].map(
      ({ sample: [, line] }) => line,
    );

    const property = fc.property(
      fc.constantFrom(...samples),
      fc.constantFrom(...PRINTED_SECRETS),
      fc.nat(),
      (sample, form, place) => {
        const words = sample.split(" ");
        const isJson = sample.startsWith("{");
        const printed = (isJson ? JSON.stringify(form).slice(1, -1) : form).replaceAll("§", SECRET);
        const text = words.toSpliced(1 + (place % words.length), 0, printed).join(" ");
        fc.pre(!maskSecrets(text).includes("zQ"));
        const lines = [isJson ? `{"ts":"${TIME}",${text.slice(1)}` : `${TIME} ${text}`];
        const quotes = readLines({ "a.log": lines }).signs.map(saidOf);
        expect(parsed(lines) + quotes.join()).not.toContain("zQ");
      },
    );

    await fc.assert(property, { numRuns: shortOrLong(150, 5_000) });
  },
);

it.each([
  ["NATS", "[1] 2026/01/05 10:00:08.400000 [FTL] Can't start JetStream: no answer from"],
  ["Consul", `${TIME} [ERROR] agent: Error starting agent: error=Failed to start Consul server:`],
])("a crash of %s is quoted without the password of an escaped address", (_, start) => {
  const line = `${start} http://10.0.0.9/a?to=tcp%3A%2F%2Froot%3A${SECRET}%4010.0.0.8`;
  const problems = JSON.stringify(answerTo(line).problems);
  expect(problems).toContain("root%3A***%4010.0.0.8");
  expect(problems).not.toContain(SECRET);
});
