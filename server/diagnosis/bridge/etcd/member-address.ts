/** Keeps a connection to one member, and tries its next address when one fails. */
import { parseEndpoint } from "../client/endpoint.ts";
import type { RequestFailure } from "../client/failure.ts";
import type { TlsKeys } from "../client/http-client.ts";
import { ETCD_ENDPOINT, type EtcdClient, createEtcdClient } from "./etcd-client.ts";
import type { ListedMember } from "./etcd-responses.ts";

export interface MemberAddressOptions {
  /** The user's URLs at which this member answered. They are tried before the advertised ones. */
  readonly known: readonly string[];
  /** All URLs that the user wrote, for any member. */
  readonly written: readonly string[];
  readonly tls: TlsKeys;
}

export function createMemberAddress({ known, written, tls }: MemberAddressOptions) {
  let urls: readonly string[] = [];
  let attempt = 0;
  let open: { readonly url: string; readonly client: EtcdClient } | undefined;
  let bytesBefore = 0;
  const reasons = new Map<string, RequestFailure>();

  const bytes = (): number => bytesBefore + (open?.client.bytes() ?? 0);
  const close = (): void => {
    bytesBefore = bytes();
    open?.client.close();
    open = undefined;
  };

  return {
    /** The client for the current address. Undefined if the member has no address. */
    client(listed: ListedMember) {
      urls = urlsOf(listed, known);
      const url = urls[attempt % Math.max(1, urls.length)];
      if (url === undefined) return undefined;
      if (open?.url !== url) {
        close();
        open = { url, client: createEtcdClient(url, tls, written) };
      }
      return open.client;
    },
    /**
     * Records a failure, and moves on to the next address. Returns the first address's failure, so
     * that the reported reason stays the same while the addresses are tried in turn.
     */
    fail(reason: RequestFailure) {
      attempt += 1;
      if (open !== undefined) reasons.set(open.url, reason);
      return urls.map((url) => reasons.get(url)).find((known) => known !== undefined) ?? reason;
    },
    /** Forgets the failures, after the member has answered. */
    succeed: () => reasons.clear(),
    /** Why the member has no address; undefined if it has one. */
    missingReason(listed: ListedMember) {
      if (urlsOf(listed, known).length > 0) return undefined;
      return { text: listed.name === "" ? "it has not joined yet" : "it advertises no client URL" };
    },
    /** The address that was used last. */
    url: () => open?.url,
    /** Bytes over HTTP in both directions, over all addresses. */
    bytes,
    close,
  };
}

export function urlsOf({ clientUrls }: ListedMember, known: readonly string[]): readonly string[] {
  const advertised = clientUrls.flatMap((url) => {
    const read = parseEndpoint(url, false, ETCD_ENDPOINT);
    return read.ok ? [read.value] : [];
  });
  return [...new Set([...known, ...advertised])];
}
