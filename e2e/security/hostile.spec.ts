/** Hostile frames: none runs as script, throws, stops the stream or passes for something else. */
import { expect, test } from "../support/fixtures.ts";
import { FIVE, event, heartbeats, node, nodechange, state } from "../support/wire.ts";
import { fact } from "../support/find.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { inspectorText } from "#workbench/app/panels/inspector/inspector.text.ts";
import { eventsText } from "#workbench/app/panels/events/events.text.ts";
import { anyWin } from "#tests/support/core/wins.ts";

const RIGHT_TO_LEFT = "\u202e";
const ZERO_WIDTH = "\u200b";
const MARKUP = `<img src=x onerror="alert(1)"><script>alert(2)</script>`;

test("names are text: markup, bidi controls, zero width, a megabyte", async ({
  page,
  raftglass,
  exporter,
}) => {
  const huge = "A".repeat(1_000_000);
  exporter.greeting = [
    state(
      { ...node(1), commonName: MARKUP, addr: MARKUP },
      { ...node(2), commonName: `node-1${RIGHT_TO_LEFT}gpj.exe`, addr: `${ZERO_WIDTH}10.0.0.2` },
      { ...node(3), commonName: huge, addr: huge, state: huge },
      { ...node(4), commonName: "" },
      { ...node(5), commonName: "Z" + "\u0301".repeat(500), state: `follower|${MARKUP}` },
    ),
  ];

  await raftglass.show(exporter.address);
  await raftglass.idle();
  await expect(raftglass.table.getByRole("button", { name: "<img src=x" })).toHaveCount(1);
  await expect(page.locator("img, script:not([src])")).toHaveCount(0);
  const names = await raftglass.names.allTextContents();
  for (const name of names) {
    expect(name).not.toMatch(/[\u202a-\u202e\u2066-\u2069\u200b-\u200f]/);
    expect(name.length).toBeLessThan(60);
  }

  // A name that reorders what stands beside it is isolated.
  const isolated = await raftglass.names.evaluateAll((all) =>
    all.every((name) => name.firstElementChild?.localName === "bdi"),
  );
  expect(isolated).toBe(true);

  // A uuid of a megabyte is refused, one of a thousand letters is a ghost.
  const long = "u".repeat(1_000);
  exporter.send(event(node(1).uuid, node(2).uuid, MARKUP), event(huge, huge, huge));
  exporter.send(event(long, long, huge));

  for (const tab of [pageText.panels.titles.events, pageText.panels.titles.protocol] as const) {
    await raftglass.tab(tab);
  }

  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.names).toHaveCount(6);

  for (const name of await raftglass.names.all()) {
    await name.click();
    await raftglass.inspect();
    await expect(page.getByRole("tabpanel").getByRole("heading").first()).toBeVisible();
    await raftglass.tab(pageText.panels.titles.nodes);
  }

  await expect(page.locator("img, script:not([src])")).toHaveCount(0);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(1_280);
});

test("a name written from right to left turns no sentence round", async ({
  raftglass,
  exporter,
}) => {
  const name = "\u05e6\u05d5\u05de\u05ea";
  exporter.greeting = [state({ ...node(1, "candidate"), commonName: name }, node(2), node(3))];
  await raftglass.show(exporter.address, 3);
  exporter.send(nodechange("update", { ...node(1, "leader"), commonName: name }));
  await raftglass.tab(pageText.panels.titles.events);
  const sentences = raftglass.sentences.filter({ hasText: anyWin({ shownBy: "change" }) });
  for (const sentence of [sentences, raftglass.health.locator("bdi").first()]) {
    await expect(sentence).toContainText(`${name} `);
    const [first, rest] = await sentence.evaluate((element, length) => {
      // A name has a text node of its own, so the letters are counted across all of them.
      const lefts: number[] = [];
      const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
      for (let text = texts.nextNode(); text instanceof Text; text = texts.nextNode()) {
        for (let at = 0; at < text.length; at++) {
          const range = document.createRange();
          range.setStart(text, at);
          range.setEnd(text, at + 1);
          lefts.push(range.getBoundingClientRect().left);
        }
      }

      return [lefts[0], lefts[length + 1]];
    }, name.length);

    expect(first).toBeLessThan(rest ?? 0);
  }
});

test("uuids that are words of JavaScript are uuids", async ({ page, raftglass, exporter }) => {
  const words = ["__proto__", "constructor", "toString", "hasOwnProperty", "prototype"];
  exporter.greeting = [
    state(...words.map((uuid, index) => ({ ...node(index + 1), uuid }))),
    `{"type":"state","data":{"nodes":[{"uuid":"a"}],"__proto__":{"polluted":1}}}`,
    `{"__proto__":{"type":"event"},"type":"event","data":{"__proto__":{"source":"x"}}}`,
    state(...words.map((uuid, index) => ({ ...node(index + 1), uuid }))),
    event("__proto__", "constructor", "__proto__"),
  ];

  await raftglass.show(exporter.address);
  await expect(raftglass.names).toHaveText(FIVE.map(({ commonName }) => commonName));
  await raftglass.row("node-1").click();
  await raftglass.inspect();
  await expect(raftglass.fact(inspectorText.facts.uuid)).toContainText("__proto__");
  await raftglass.tab(pageText.panels.titles.events);
  await expect(raftglass.feed.first()).toContainText("__proto__");
  expect(await page.evaluate(() => "polluted" in {} || "source" in {})).toBe(false);

  // The address of a place is kept under that name, too.
  await raftglass.idle();
  await page.reload();
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.names).toHaveCount(5);
});

/** Bytes from a seed, so that a failure can be had again. */
function chance(seed: number): () => number {
  let at = seed;
  return () => {
    at = (Math.imul(at, 1_664_525) + 1_013_904_223) >>> 0;
    return at / 2 ** 32;
  };
}

function garbage(count: number): readonly string[] {
  const draw = chance(7);
  const valid = [...heartbeats(), state(...FIVE), nodechange("update", node(2, "candidate"))];
  const odd = ["", "null", "[]", "{}", "[[[]]]", "NaN", "\u0000", '"text"', "[".repeat(20_000)];
  const pick = (from: readonly string[]): string => from[Math.floor(draw() * from.length)] ?? "";

  return Array.from({ length: count }, () => {
    if (draw() < 0.2) return pick(odd);
    const text = pick(valid);
    const place = Math.floor(draw() * text.length);
    const put = draw() < 0.5 ? "" : String.fromCharCode(draw() * 0xffff);
    return text.slice(0, place) + put + text.slice(place + Math.ceil(draw() * 4));
  });
}

test("5,000 frames of garbage: counted, kept in bounds, and the stream goes on", async ({
  page,
  raftglass,
  exporter,
}) => {
  // A slow machine takes in only a few frames for each picture that it draws of the garbled names.
  test.slow();
  await raftglass.show(exporter.address);
  await raftglass.tab(pageText.panels.titles.protocol);
  exporter.send(...garbage(5_000));

  const refusals = page
    .getByRole("tabpanel")
    .getByRole("listitem")
    .filter({ has: page.getByRole("group") });

  await expect(refusals).toHaveCount(50);
  exporter.send(state(...FIVE), nodechange("update", node(4, "leader")));
  const frames = fact(page, /^frames$/);
  await expect(frames).toHaveText("5,003", { timeout: 240_000 });

  // The page answers, and the picture shows what is true now.
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.row("node-4")).toContainText("leader");
  await expect(raftglass.badge).toHaveText("live");
});

test("a cluster of thousands, and a `state` that names too many", async ({
  page,
  raftglass,
  exporter,
}) => {
  const many = (count: number) =>
    Array.from({ length: count }, (_, index) => ({ ...node(1, "follower"), uuid: `n${index}` }));
  exporter.greeting = [state(...many(3_000))];
  await raftglass.open(exporter.address);
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(page.getByText("3,000 nodes")).toBeVisible();
  expect(await raftglass.names.count()).toBeLessThan(200);
  exporter.send(state(...many(20_001)));
  await raftglass.tab(pageText.panels.titles.protocol);
  await expect(raftglass.fact("too-many-nodes")).toHaveText("1");
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(page.getByText("3,000 nodes")).toBeVisible();
});

test("the feed draws only what is in view, however much came", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  await raftglass.tab(pageText.panels.titles.events);

  for (let times = 0; times < 50; times += 1) {
    exporter.send(`[${Array.from({ length: 25 }, () => heartbeats().join()).join()}]`);
  }

  // If the batches take long enough, a note without a row says whose view the stream is.
  await expect(page.getByText(/10,006 (of 10,007 )?rows/)).toBeVisible();
  expect(await raftglass.feed.count()).toBeLessThan(150);
  await page.getByRole("region", { name: eventsText.list.region }).focus();
  await page.keyboard.press("End");
  await expect(raftglass.sentences.last()).toHaveText("Connected");
  await page.getByRole("button", { name: "Newest" }).click();
  await expect(raftglass.feed.first()).toContainText("heartbeat-reply");
});
