/**
 * Presses the demo's buttons. A press is written as its command: `crash`, `freeze:node-2`,
 * `cut-link:node-1:node-3` or `retry:4`. With a `+` in front, it doesn't wait for the cluster to calm.
 * With a `^`, it waits only for the next commit, such as a new leader's first.
 */
import { randomFrom } from "#viewer/core/base/index.ts";
import { canRetry, requestsOf } from "#viewer/core/clients/index.ts";
import type { DemoCommand } from "#viewer/core/protocol/index.ts";
import { type PlayedDemo, SLICE_MS, startDemo } from "./played-demo.ts";

/** Each press comes after a pause of up to a second. */
const PAUSE_SLICES = 50;

export function pressAll(seed: number, presses: readonly string[], isCoarse = false): PlayedDemo {
  const demo = startDemo(seed, isCoarse);
  const random = randomFrom(seed);
  for (const [n, each] of presses.entries()) press(demo, each, n === 0, random);
  return finish(demo, presses);
}

/** Presses any buttons and items of menus, a third of them in quick succession. */
export function pressAtRandom(seed: number, count: number) {
  const demo = startDemo(seed);
  const pauses = randomFrom(seed);
  const random = randomFrom(seed + 1);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;
  const presses: string[] = [];

  for (let n = 0; n < count; n += 1) {
    const isQuick = n > 0 && random() < 1 / 3;
    if (n > 0 && !isQuick) demo.waitForCalm();

    // Each action is as likely as any other, however many members it can be done to.
    const byAction = Map.groupBy(listPossible(demo), (each) => each.split(":")[0]);
    const chosen = pick(pick([...byAction.values()]));
    press(demo, chosen, true, pauses);
    presses.push(isQuick ? `+${chosen}` : chosen);
  }

  return { demo: finish(demo, presses), presses };
}

function press(demo: PlayedDemo, text: string, isCalm: boolean, random: () => number): void {
  if (text.startsWith("^")) demo.waitForCommit();
  else if (!isCalm && !text.startsWith("+")) demo.waitForCalm();
  demo.run(Math.floor(random() * PAUSE_SLICES) * SLICE_MS);

  const [action = "", member, peer] = text.replace(/^[+^]/, "").split(":");
  const subject = action.startsWith("retry")
    ? { request: Number(member) }
    : { ...(member && { member }), ...(peer && { peer }) };
  demo.controls.perform({ action, ...subject } as DemoCommand);
}

function finish(demo: PlayedDemo, presses: readonly string[]): PlayedDemo {
  if (presses.length > 0) demo.waitForCalm();
  demo.look();
  return demo;
}

function listPossible({ controls, watcher }: PlayedDemo): readonly string[] {
  const { possible, stories = [], members = [], cutLinks = [] } = controls.choices();
  const links = members.flatMap(({ uuid }, n) =>
    members.slice(n + 1).map((peer) => `${uuid}:${peer.uuid}`),
  );
  const cut = new Set(cutLinks.map((pair) => pair.join(":")));
  const unanswered = requestsOf(watcher.page.live.journal.streamState.cluster).filter(
    ({ request }) => canRetry(request),
  );

  return [
    ...possible,
    ...stories,
    ...members.flatMap(({ uuid, possible: own }) => own.map((action) => `${action}:${uuid}`)),
    ...links.map((link) => `${cut.has(link) ? "mend" : "cut"}-link:${link}`),
    ...unanswered.flatMap(({ request: { id } }) => [`retry:${id}`, `retry-as-new:${id}`]),
  ];
}
