/**
 * Which product wrote a log. Consul, Nomad and Vault share a library, and often their machines, but
 * never a cluster.
 */
import type { MemberSettings } from "../../diagnosis/index.ts";
import type { LoggedFact, Product } from "./log-fact.ts";
import { textOf } from "./records/wording.ts";
import { systemNamed } from "./systems/index.ts";

export function productBehind(
  signs: readonly Parameters<typeof textOf>[0][],
  facts: readonly LoggedFact[],
  settings: Iterable<MemberSettings>,
): Product {
  const product = systemNamed(facts[0]?.system)?.product;
  if (typeof product !== "function") return { program: product };
  const paths = Array.from(settings, (own) => `${own.dataDir} ${own.peerCertificate}`);
  return product([...signs.slice(0, 20).map(textOf), ...paths].join("\n"), facts);
}

/** Their banners and the names of their loggers. Old versions log only `raft:`, but have a port. */
const SIGNATURE = new RegExp(
  String.raw`(==> Starting Consul|\bagent\.server\.raft\b|\] +consul: (?:[Aa]dding|shutting)|` +
    String.raw`:8300\b)|(==> Starting Nomad|\bnomad\.raft\b|\] +nomad: |:4647\b)|` +
    String.raw`==> Vault|\bstorage\.raft\b`,
);

export function productOf(program: string | undefined): string | undefined {
  return /^(?:consul|nomad|vault|bao)(?=$|\.service)/.exec(program ?? "")?.[0];
}

/** Of a line of their library. Empty if it doesn't show. */
export function productIn(text: string): string {
  const [found, consul, nomad] = SIGNATURE.exec(text) ?? [];
  return found === undefined ? "" : consul ? "consul" : nomad ? "nomad" : "vault";
}

/** Tells them apart in a source whose lines name no program. */
export class Products {
  /** By source. */
  readonly latest = new Map<string, string>();
  readonly #shared = new Set<string>();

  /** `onShared` gets the writer of the source's lines so far. */
  notice(source: string, product: string, onShared: (product: string) => void): void {
    if (product === "") return;
    const before = this.latest.get(source) ?? product;
    this.latest.set(source, product);
    if (before === product || this.#shared.has(source)) return;
    this.#shared.add(source);
    onShared(before);
  }

  /** Undefined unless several write to this source. A line without a signature follows the last. */
  writing(source: string): string | undefined {
    return this.#shared.has(source) ? this.latest.get(source) : undefined;
  }
}
