/** Finds out whether an exporter admits a browser's page, by sending that page's Origin. */
import { hasBlockedPort } from "#viewer/core/relay/index.ts";
import { systemClock } from "../shared/clock.ts";
import { QUERY_TIMEOUT_MS, attemptsWith } from "./attempts.ts";
import { type ConnectionProblem, baseUrlOf } from "./connection-problem.ts";
import {
  type ConnectExporter,
  type ConnectionEnd,
  connectToExporter,
  mayBeRefusal,
  pageOriginOf,
} from "./exporter-client.ts";

type PageTest =
  | { readonly access: "direct"; readonly firstText: string | undefined }
  /** `problem` is what keeps the page out, although the command is admitted. */
  | { readonly access: "through"; readonly problem: ConnectionProblem }
  | { readonly access: "none"; readonly problem: ConnectionProblem };

interface TestOptions {
  readonly origin: string;
  readonly asksPast: boolean;
  /** Closes the connection. The test then never finishes. */
  readonly stop: AbortSignal;
}

export async function testPageAccess(url: string, options: TestOptions): Promise<PageTest> {
  const isBlocked = hasBlockedPort(url);
  if (!isBlocked) {
    const { end, firstText } = await visit(url, options);
    if (end === undefined) return { access: "direct", firstText };
    if (!mayBeRefusal(end)) return { access: "none", problem: end.problem };
  }

  const { end } = await visit(url, { ...options, origin: pageOriginOf(url) });
  if (end !== undefined) return { access: "none", problem: end.problem };

  const where = baseUrlOf(url);
  const problem = isBlocked
    ? {
        found: `Browsers block the port of ${where}.`,
        advice: "For other pages, move the exporter to another port.",
      }
    : {
        found: `${where} refuses the page's Origin, ${options.origin}.`,
        advice:
          "For other pages, allow their Origin in the exporter (gorilla/websocket: CheckOrigin; pfsd: -export-allow-origin).",
      };

  return { access: "through", problem };
}

interface Visit {
  /** How the connection ended, if it did so before its first frame. */
  readonly end?: ConnectionEnd;
  readonly firstText?: string;
}

/** Connects until the first frame, because some servers refuse a viewer only after the handshake. */
function visit(url: string, { origin, asksPast, stop }: TestOptions): Promise<Visit> {
  const plain: ConnectExporter = (address, handlers) =>
    connectToExporter(address, handlers, { origin });
  const connect = attemptsWith(plain, systemClock, asksPast);

  return new Promise((resolve) => {
    if (stop.aborted) return;
    let timer: NodeJS.Timeout | undefined;

    const leave = (): void => {
      stop.removeEventListener("abort", leave);
      clearTimeout(timer);
      disconnect();
    };

    const finish = (result: Visit): void => {
      leave();
      resolve(result);
    };

    const disconnect = connect(url, {
      onText: (firstText) => finish({ firstText }),
      onBinary: () => finish({}),
      onTooLong: () => finish({}),
      onOpen() {
        timer = setTimeout(() => finish({}), QUERY_TIMEOUT_MS);
      },
      onClose: (end) => finish({ end }),
    });

    stop.addEventListener("abort", leave);
  });
}
