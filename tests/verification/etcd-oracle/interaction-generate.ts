/** Generates a random script in etcd's interaction format. */

import { requireValue, randomFrom } from "#viewer/core/base/index.ts";

const MAX_COMMANDS = 30;

/** Equal seeds give equal scripts. All commands are valid, but a node may reject what they do. */
export function generateInteraction(seed: number): string {
  const random = randomFrom(seed);
  for (let i = 0; i < 3; i++) random();
  const upTo = (limit: number): number => Math.floor(random() * limit);
  const oneOf = <T>(list: readonly T[]): T =>
    requireValue(list[upTo(list.length)], "a list has items");
  const voters = 1 + upTo(3);
  const learners = upTo(2);
  const blank = upTo(3);
  const nodes = voters + learners + blank;
  const any = (): number => 1 + upTo(nodes);
  const likely = (): number => (random() < 0.7 ? 1 : any());
  const ids = (from: number, count: number): string =>
    Array.from({ length: count }, (_, i) => from + i).join(",");
  const more = learners > 0 ? ` learners=(${ids(voters + 1, learners)})` : "";
  const commands = [`add-nodes ${voters + learners} voters=(${ids(1, voters)})${more} index=3`];
  if (blank > 0) commands.push(`add-nodes ${blank}`);

  // After three ticks a node may start an election, which depends on etcd's random numbers.
  const ticks = new Map<number, number>();
  const tick = (id: number): string => {
    ticks.set(id, (ticks.get(id) ?? 0) + 1);
    return (ticks.get(id) ?? 0) > 2 ? "stabilize" : `tick-heartbeat ${id}`;
  };

  const change = (): string => oneOf(["v", "v", "v", "l", "r"]) + any();
  /** A node starts an election before it has applied everything that it knows to be committed. */
  const campaignWithChange = (): string => {
    const id = any();
    const form = oneOf([" v1=true", ""]);
    commands.push(`propose-conf-change 1${form}\n${change()}`, "stabilize 1", `stabilize ${id}`);
    commands.push("process-ready 1", "deliver-msgs 1", "process-ready 1", `deliver-msgs ${id}`);
    return `campaign ${id}`;
  };

  const kinds: readonly (() => string)[] = [
    () => `campaign ${likely()}`,
    () => `propose ${likely()} w${upTo(100)}`,
    () => `propose ${likely()} w${upTo(100)}`,
    () => `propose-conf-change ${likely()} v1=true\n${change()}`,
    () => `propose-conf-change ${likely()}\n${change()} ${change()}`,
    () =>
      `propose-conf-change ${likely()} transition=${oneOf(["implicit", "explicit"])}\n${change()}`,
    () => `propose-conf-change ${likely()}`,
    () => `process-ready ${likely()}`,
    () => `process-ready ${any()}`,
    () => `deliver-msgs ${any()}`,
    () => `deliver-msgs ${any()}`,
    () => `deliver-msgs drop=(${any()})`,
    () => `stabilize ${any()}`,
    () => `stabilize ${any()} ${any()}`,
    () => "stabilize",
    () => campaignWithChange(),
    () => tick(any()),
  ];

  commands.push("campaign 1");
  if (random() < 0.7) commands.push("stabilize");
  for (let i = upTo(MAX_COMMANDS); i > 0; i--) commands.push(oneOf(kinds)());
  return commands.map((command) => `${command}\n----\nok\n\n`).join("");
}
