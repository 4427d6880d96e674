/** Names, paths, addresses and lines from outside stay text in the terminal and in the report. */
import { Readable } from "node:stream";
import { describe, expect, it } from "vitest";
import { etcdLine } from "#tests/support/app/logs-fixture.ts";
import { runCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";

/** Each has `EVIL` where Markdown, a terminal or a shell would give it a meaning. */
const HOSTILE = [
  "`<EVIL>`",
  "``` <EVIL> ````",
  "x|<EVIL>\\|<EVIL>",
  "</details><img src=EVIL>",
  "[EVIL](https://EVIL.test)",
  "https://EVIL.test www.EVIL.test",
  "@EVIL *EVIL* \\`<EVIL>",
  "x\n# EVIL!\n```\r<EVIL>",
  "\u001b]0;EVIL\u0007\u202e<EVIL>",
  "$(EVIL);'$(EVIL)",
];

function recordingWith(
  text: string,
  next: object = { check: text, command: text, url: text },
): string {
  const words = { title: text, brief: text, label: text, sentence: `${text} fails.` };
  const evidence = [{ file: text, line: 1, text, note: text }];
  const problem = { id: "p", kind: "crash", effect: "no-vote", members: ["b"], from: 0 };
  const election = { id: "e", type: "election", at: 0, node: "a", reason: text, evidence };

  const nodes = [
    { uuid: "a", commonName: text, state: "leader" },
    { uuid: "b", commonName: `${text}2`, state: "inactive", addr: `${text}:80` },
    { uuid: "c", state: "follower" },
  ];

  return JSON.stringify({
    type: "state",
    data: { nodes, origin: { madeBy: "bridge", kind: text } },
    ts: 0,
    explanations: [election],
    problems: [{ ...problem, ...words, next, evidence }],
  });
}

async function printed(input: string, ...flags: readonly string[]): Promise<string> {
  const { out } = await runCommand(["history", "-", ...flags], { input: Readable.from([input]) });
  return out;
}

async function printedOfLogs(text: string, ...flags: readonly string[]): Promise<string> {
  const warning = etcdLine(2, text).replace('"info"', '"warn"');
  const log = `${etcdLine(1, "a1000000000000a1 became candidate at term 2")}${warning}`;
  const forbidden = process.platform === "win32" ? /[\p{Cc}<>:"/\\|?*]/gu : "/";
  const folder = await folderOf({ [`${text.replaceAll(forbidden, "")}.log`]: log });
  return (await runCommand(["history", folder, ...flags])).out;
}

/** What is left outside fences and code spans, by the rules of CommonMark and its tables. */
function markupIn(markdown: string): string {
  let fence: string | undefined;
  const outside = markdown.split("\n").filter((line) => {
    const [, ticks, rest] = /^ {0,3}(`{3,})([^`]*)$/.exec(line) ?? [];
    if (fence === undefined) {
      fence = ticks;
      return fence === undefined;
    }
    if (ticks?.startsWith(fence) === true && rest?.trim() === "") fence = undefined;
    return false;
  });

  expect(fence).toBeUndefined();
  return outside
    .flatMap((line) => (line.startsWith("|") ? line.split("|") : line))
    .map((part) => part.replace(/\\.|(?<!`)(`+)(?!`).*?(?<!`)\1(?!`)/g, ""))
    .join("\n");
}

describe.each(HOSTILE)("%j", (text) => {
  it("is code in the report", async () => {
    const reports = [
      await printed(recordingWith(text), "--markdown"),
      await printedOfLogs(text, "--markdown"),
      await printed(recordingWith(text), "--markdown", "--verbatim"),
      await printedOfLogs(text, "--markdown", "--verbatim"),
    ];
    for (const report of reports) {
      expect(report).toContain("EVIL");
      expect(markupIn(report)).not.toMatch(/EVIL|`/);
    }
  });

  it("moves nothing in a terminal, and is never a line of its own", async () => {
    for (const out of [await printed(recordingWith(text)), await printedOfLogs(text)]) {
      expect(out).toContain("EVIL");
      expect(out).not.toMatch(/[^\P{Control}\n]|\u202e|^# EVIL|\\u00/mu);
    }
  });

  it("is neither a command nor a link", async () => {
    expect(JSON.parse(await printed(recordingWith(text), "--json"))).toHaveProperty(
      "problems.0.next",
      { check: text },
    );
  });
});

it.each(["``` EVIL ````", "@EVIL EVIL `EVIL", "(the EVIL  log of our EVIL host) 2"])(
  "the file name %j is one span in the next step",
  async (name) => {
    const report = await printedOfLogs(name, "--markdown");
    expect(markupIn(report)).toMatch(/Read \(? from line 2/);
    expect(markupIn(report)).not.toMatch(/EVIL|`/);
  },
);

it("a recorded step is shown if its command is ours and its address is https", async () => {
  const next = { check: "Look.", command: "df -h /var/lib/etcd", url: "https://etcd.io/docs/" };
  const recording = recordingWith("a", next);
  expect(await printed(recording)).toContain(`  Look.\n    ${next.command}\n    ${next.url}\n`);
  expect(await printed(recording, "--markdown")).toContain(
    `Look. \`${next.command}\` <${next.url}>`,
  );
});

it("a check can't indent itself to pass for a command", async () => {
  const out = await printed(recordingWith("a", { check: `Look.${" ".repeat(200)}reboot` }));
  expect(out).toContain("\n  Look. reboot\n");
});
