/**
 * Finds out which system answers at the given addresses, and records its cluster for a few seconds.
 */
import { type Result, fail, listOf, ok } from "#viewer/core/base/index.ts";
import { BRIDGE_KINDS, openBridge } from "../bridge/bridge-kinds.ts";
import type { BridgeKind } from "../bridge/bridge.ts";
import { type CredentialFlags, readTls } from "../bridge/client/credentials.ts";
import { parseEndpoints } from "../bridge/client/endpoint.ts";
import { NO_ANSWER, type RequestFailure, statusFailure } from "../bridge/client/failure.ts";
import { type TlsKeys, createHttpClient } from "../bridge/client/http-client.ts";
import { inTime } from "../bridge/client/pacing.ts";
import { notFoundText } from "../bridge/find-cluster.ts";
import { lookAt } from "../bridge/short-look.ts";
import { temporaryRecorder } from "./listen.ts";
import { EXPORT_PORT, portIn } from "../../http/address.ts";
import type { OpenedBytes } from "../../recording/input-files.ts";
import { systemClock as clock } from "../../shared/clock.ts";
import type { Io } from "../../shared/io.ts";

export interface ClusterFlags extends CredentialFlags {
  readonly bridge?: string;
  readonly every: number;
  readonly for?: number;
  readonly queue?: string;
  readonly stream?: string;
}

interface FoundKind {
  readonly kind: BridgeKind;
  /** The kind comes from a server's own response, rather than from a port or an option. */
  readonly hasAnswered: boolean;
}

/** How long to wait for a server's first response, unless `--for` allows more. */
const TIMEOUT_MS = 2_500;
const SLOWEST_POLL_MS = 1_000;
const ANY_SERVER = { server: "a member", port: "2379", hasPath: true } as const;

function timeoutOf(flags: ClusterFlags): number {
  return Math.max(TIMEOUT_MS, (flags.for ?? 0) * 1_000);
}

/**
 * Finds the kind of cluster: from `--bridge`, a usual port or a telling option, or else by asking.
 */
export async function kindAt(
  written: readonly string[],
  flags: ClusterFlags,
): Promise<Result<FoundKind, string>> {
  const ports = new Set(written.map(portIn));
  const known =
    BRIDGE_KINDS.find(({ name }) => name === flags.bridge) ??
    BRIDGE_KINDS.find(({ marks }) => ports.has(marks.port)) ??
    BRIDGE_KINDS.find(({ marks }) => marks.option !== undefined && marks.option in flags);
  if (known !== undefined) return ok({ kind: known, hasAnswered: false });

  const urls = parseEndpoints(written, flags, ANY_SERVER);
  if (!urls.ok) return urls;

  const tls = await readTls(flags);
  return tls.ok ? askForKind(urls.value, tls.value, timeoutOf(flags)) : tls;
}

/** Asks the servers what they are, at paths that need no password. */
async function askForKind(
  urls: readonly string[],
  tls: TlsKeys,
  timeoutMs: number,
): Promise<Result<FoundKind, string>> {
  const servers = urls.map((url) => ({ url, client: createHttpClient(url, tls) }));
  const failures = new Map<string, RequestFailure>();

  const found = new Promise<BridgeKind | undefined>((resolve) => {
    const asked = servers.map(async ({ url, client }) => {
      const base = new URL(url).pathname.replace(/\/$/, "");
      for (const kind of BRIDGE_KINDS) {
        const answer = await client.request({ path: `${base}${kind.marks.path}` });
        if (!answer.ok) {
          failures.set(url, answer.error);
          return;
        }

        const { status, text } = answer.value;
        if (kind.marks.text.test(text)) {
          resolve(kind);
          return;
        }

        const other = { text: "another kind of server answers" };
        failures.set(url, [200, 404].includes(status) ? other : statusFailure(status, text));
      }
    });

    void Promise.all(asked).then(() => resolve(undefined));
  });

  const wait = () => inTime(found, { clock, timeoutMs });
  // If no server has responded at all, this machine may be the slow one, so wait once more.
  const kind = (await wait()) ?? (failures.size === 0 ? await wait() : undefined);
  for (const { client } of servers) client.close();
  if (kind !== undefined) return ok({ kind, hasAnswered: true });

  const usual = listOf([
    ...BRIDGE_KINDS.map(({ name, marks }) => `${marks.port} (${name})`),
    `${EXPORT_PORT} (an exporter)`,
  ]);

  const checkAddress = `Check the address: the usual ports are ${usual}.`;
  const failed = urls.map((url) => ({ url, ...(failures.get(url) ?? NO_ANSWER) }));
  return fail(
    notFoundText({ notFound: "No cluster was found.", advice: {}, checkAddress }, failed),
  );
}

export async function askCluster(
  { kind, hasAnswered }: FoundKind,
  urls: readonly string[],
  flags: ClusterFlags,
  io: Io,
): Promise<Result<OpenedBytes, { readonly sentence: string }>> {
  const every = Math.min(flags.every, SLOWEST_POLL_MS);
  const opened = await openBridge(
    kind,
    urls,
    { ...flags, every },
    { timeoutMs: timeoutOf(flags), hasAnswered },
  );
  if (!opened.ok) return fail({ sentence: opened.error });

  const { title, complaints } = opened.value;
  const { recorder, recording } = await temporaryRecorder(
    () => title,
    () => () => {},
    io,
  );

  recorder.onOpen(false);
  const forMs = flags.for === undefined ? undefined : flags.for * 1_000;
  const onText = (text: string): void => recorder.onText(text);
  await lookAt(opened.value, { clock, stop: io.stop, forMs, onText });
  recorder.stop();
  const { sentence } = await recorder.done;
  if (sentence === undefined) return ok({ recording, notes: complaints });

  recording.close();
  return fail({ sentence });
}
