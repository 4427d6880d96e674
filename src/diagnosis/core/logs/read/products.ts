/**
 * Which product wrote a log. Consul, Nomad and Vault share a library, and often their machines, but
 * never a cluster.
 */
import type { MemberSettings } from "#workbench/core/problems/index.ts";
import type { LoggedFact, Product } from "./log-fact.ts";
import { textOf } from "./records/wording.ts";
import { withTextModules } from "./systems/hashicorp/json-fields.ts";
import { systemNamed } from "./systems/index.ts";

export function productBehind(
  signs: readonly Parameters<typeof textOf>[0][],
  facts: readonly LoggedFact[],
  settings: Iterable<MemberSettings>,
): Product {
  const product = systemNamed(facts[0]?.system)?.product;
  if (typeof product !== "function") return { program: product };
  const paths = Array.from(settings, (own) => `${own.dataDir} ${own.peerCertificate}`);
  return product(
    [...signs.slice(0, 20).map(textOf).map(withTextModules), ...paths].join("\n"),
    facts,
  );
}

/**
 * Recognises Consul, Nomad and Vault by their banners and logger names. Old versions call their
 * logger just `raft:`, so the default ports count too.
 */
const SIGNATURE = new RegExp(
  String.raw`(==> Starting Consul|\bagent\.server\.raft\b|\] +consul: (?:[Aa]dding|shutting)|` +
    String.raw`:8300\b)|(==> Starting Nomad|\bnomad\.raft\b|\] +nomad: |:4647\b)|` +
    String.raw`==> Vault|\bstorage\.raft\b`,
);

export function productOf(program: string | undefined): string | undefined {
  return /^(?:consul|nomad|vault|bao)(?=$|\.service)/.exec(program ?? "")?.[0];
}

/** The product that wrote a line of the shared library. Empty if the line doesn't show it. */
export function productIn(text: string): string {
  const [found, consul, nomad] = SIGNATURE.exec(withTextModules(text)) ?? [];
  return found === undefined ? "" : consul ? "consul" : nomad ? "nomad" : "vault";
}
