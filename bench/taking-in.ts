/**
 * Measures how many messages a second the built app receives, decodes and stores while it paints,
 * beside a page that only parses the same stream.
 */
import { type MeasuredBrowser, openChromium } from "./chromium.ts";
import { type Exporter, startExporter } from "./processes.ts";
import { median, table, whole } from "./table.ts";
import { type Figure, judgeAlone, judgeRatio } from "./targets.ts";
import { type Sites, type Who, openViewer } from "./viewer.ts";
import { FORM, sized } from "./form.ts";

interface Case {
  readonly what: string;
  readonly members: number;
  readonly batch: number;
  readonly messages: number;
  /** Before that both pages see so many, for the engine to have compiled what is hot. */
  readonly warmUp: number;
  /** Ours takes in at least this share of what the bare page does. */
  readonly share: number;
}

const SINGLE = { batch: 1, messages: 200_000, warmUp: 40_000, share: 0.9 };
const BATCHED = { batch: 100, messages: 2_000_000, warmUp: 400_000, share: 1 / 3 };
const CASES: readonly Case[] = [
  { what: "single messages", members: 5, ...SINGLE },
  { what: "batches of 100", members: 5, ...BATCHED },
  { what: "batches of 100, 50 members", members: 50, ...BATCHED },
];

interface Measured {
  readonly rate: number;
  /** Of all of the browser's processes. */
  readonly cpuMs: number;
}

/** In the page: what it has taken in so far. A message is a record: each change of role is one. */
function taken(): number {
  return Reflect.has(window, "raftglass") ? window.raftglass.records : window.bench.drawn;
}

/** In the page: the time, in Unix milliseconds, at which it has taken in so much. */
function whenTaken(wanted: number): Promise<number> {
  const isOurs = Reflect.has(window, "raftglass");
  return new Promise((resolve) => {
    const look = window.setInterval(() => {
      if ((isOurs ? window.raftglass.records : window.bench.drawn) < wanted) return;
      window.clearInterval(look);
      resolve(performance.timeOrigin + performance.now());
    }, 4);
  });
}

async function measure(
  chromium: MeasuredBrowser,
  sites: Sites,
  exporter: Exporter,
  who: Who,
  { batch, messages, warmUp }: Case,
): Promise<Measured> {
  const page = await openViewer(chromium, sites, who, exporter.url);
  const blast = async (count: number): Promise<number> => {
    const reached = page.evaluate(whenTaken, (await page.evaluate(taken)) + count);
    const sent = exporter.send({ type: "blast", messages: count, batch });
    return (await reached) - (await sent).began;
  };

  await blast(warmUp);
  const cpuBefore = chromium.cpuMs();
  const elapsedMs = await blast(messages);
  const cpuMs = chromium.cpuMs() - cpuBefore;
  await page.close();

  return { rate: (messages * 1_000) / elapsedMs, cpuMs };
}

export async function benchTakingIn(sites: Sites): Promise<void> {
  const rows: string[][] = [];
  for (const each of CASES) {
    const exporter = await startExporter(each.members);
    const scale = sized({ tiny: 100, round: 10, short: 4, full: 1 });
    const work = { ...each, messages: each.messages / scale, warmUp: each.warmUp / scale };
    const ours: Measured[] = [];
    const bare: number[] = [];
    for (let run = 0; run < sized({ tiny: 1, round: 1, short: 2, full: 5 }); run++) {
      const chromium = await openChromium({ uncapped: false });
      ours.push(await measure(chromium, sites, exporter, "ours", work));
      if (FORM !== "round") {
        bare.push((await measure(chromium, sites, exporter, "bare", work)).rate);
      }
      await chromium.close();
    }

    exporter.close();
    const rates = ours.map(({ rate }) => rate);
    const figure: Figure = [median(rates), "/s", median(ours.map(({ cpuMs }) => cpuMs))];
    if (bare.length === 0) {
      judgeAlone(each.what, figure);
    } else {
      judgeRatio(each.what, figure, [median(bare), "a bare page"], ["≥", each.share]);
    }

    rows.push([each.what, perSecond(rates), perSecond(bare)]);
  }

  const head = ["stream", "ours /s", "bare /s"];
  console.log(table("Taking in: messages per second, beside a bare page", head, rows));
}

/** The median, with the slowest and the fastest run behind it. */
function perSecond(rates: readonly number[]): string {
  return `${whole(median(rates))} (${whole(Math.min(...rates))}–${whole(Math.max(...rates))})`;
}
