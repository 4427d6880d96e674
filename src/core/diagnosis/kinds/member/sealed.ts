/** A Vault server runs, but is sealed: its Raft is stopped. */
import { step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

export const SEALED: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  mayBeEffect: true,

  words: ({ who, when, tense }) => ({
    brief: `${who} is sealed`,
    label: "sealed",
    sentence:
      `${who} ${tense("has been", "was")} sealed ${when}, so it ` +
      `${tense("can't", "couldn't")} vote.`,
  }),
  next: ({ who, setup }) =>
    step(
      `On ${who}, see if it is still sealed, and how far unsealing has got.`,
      `${setup.process ?? "vault"} status`,
      "https://developer.hashicorp.com/vault/docs/concepts/seal",
    ),
};
