/**
 * Passes an exporter's stream on to a page that the exporter or the browser keeps from connecting,
 * or that must not learn the exporter's token.
 * Each exporter of the command line has a path on the page's server: a POST to it asks how the page
 * can get the stream, and a WebSocket carries it. A request only chooses among those paths, so it
 * can't make us connect anywhere else. Each viewer has its own connection, as it would without us.
 */
import { setMaxListeners } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import type { WebSocket } from "ws";
import { type PassedStream, maskSecrets } from "#viewer/core/base/index.ts";
import { binaryFrameText, redactFrame } from "#viewer/core/protocol/index.ts";
import { PAST_PARAMETER, type PageAccess } from "#viewer/core/relay/index.ts";
import { attemptsWith } from "../exporter/attempts.ts";
import { BUFFER_LIMIT } from "../exporter/broadcast.ts";
import { GOING_AWAY, TOO_BIG, TRY_AGAIN_LATER } from "../exporter/close-codes.ts";
import { type ConnectionEnd, connectToExporter } from "../exporter/exporter-client.ts";
import { needsSecret } from "../exporter/exporter-token.ts";
import { testPageAccess } from "../exporter/page-access.ts";
import { type ViewerGate, createViewerGate } from "../exporter/viewer-gate.ts";
import type { AccessGuard } from "../http/access-guard.ts";
import type { PassedStreams } from "../http/page-server.ts";
import { type PlainResponse, refuseHandshake, sendPlainResponse } from "../http/plain-response.ts";
import { systemClock } from "../shared/clock.ts";

interface Target {
  readonly url: string;
  readonly hasSecret: boolean;
  /** A page can't connect by itself. Until that is known, nothing is passed on. */
  isPassedOn: boolean;
  /** Why the exporter last refused the secret. Each reason is printed once. */
  refusal?: string;
  /** The running test, which all pages that ask meanwhile share. */
  test?: Promise<PageAccess> | undefined;
}

const NOT_PASSED_ON: PlainResponse = { status: 404, sentence: "No stream is passed on here." };
const NOT_REACHED: PlainResponse = { status: 502, sentence: "The exporter can't be reached." };

export class StreamProxy implements PassedStreams {
  readonly #targets = new Map<string, Target>();
  readonly #gate: ViewerGate;
  readonly #say: (sentence: string) => void;
  /** The viewers' sockets, including those that still wait for the exporter. */
  readonly #sockets = new Set<Duplex>();
  readonly #stopping = new AbortController();

  constructor(urls: readonly string[], guard: AccessGuard, say: (sentence: string) => void) {
    this.#gate = createViewerGate({ guard });
    this.#say = say;
    setMaxListeners(urls.length, this.#stopping.signal);
    for (const [index, url] of urls.entries()) {
      // With the host in the path, a page from an earlier run can't get another host's stream.
      const path = `through/${index + 1}/${encodeURIComponent(new URL(url).host)}`;
      const hasSecret = needsSecret(url);
      this.#targets.set(path, { url, hasSecret, isPassedOn: hasSecret });
    }
  }

  get streams(): readonly PassedStream[] {
    return Array.from(this.#targets, ([path, { hasSecret }]) => ({ path, isOnlyWay: hasSecret }));
  }

  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const refusal = this.#gate.refusalOf(request, this.#sockets.size);
    const target = this.#targetOf(request);
    const { origin } = request.headers;
    if (refusal !== undefined || target === undefined || origin === undefined) {
      return sendPlainResponse(response, refusal ?? NOT_PASSED_ON);
    }
    target.test ??= this.#test(target, origin);
    sendPlainResponse(response, { status: 200, sentence: await target.test });
  }

  readonly upgrade = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
    const refusal = this.#gate.refusalOf(request, this.#sockets.size);
    const target = this.#targetOf(request);
    if (refusal === undefined && target?.isPassedOn) {
      this.#pass(target, request, socket, head);
    } else {
      refuseHandshake(socket, refusal ?? NOT_PASSED_ON);
    }
  };

  close(): void {
    this.#stopping.abort();
    this.#gate.close(GOING_AWAY, "raftglass, which passed the stream on, was stopped");
    for (const socket of this.#sockets) socket.destroy();
  }

  #targetOf({ url = "" }: IncomingMessage): Target | undefined {
    return this.#targets.get(url.slice(1).split("?", 1)[0] ?? "");
  }

  async #test(target: Target, origin: string): Promise<PageAccess> {
    const stop = this.#stopping.signal;
    const test = await testPageAccess(target.url, { origin, asksPast: false, stop });
    target.test = undefined;
    if (target.hasSecret) return test.access === "none" ? "none" : "through";
    if (test.access === "through" && !target.isPassedOn) {
      target.isPassedOn = true;
      this.#say(`${test.problem.found} Raftglass relays its stream to the page.`);
    }
    return test.access;
  }

  /** Accepts the viewer only once the exporter has accepted us, so that "connected" is true. */
  #pass(target: Target, request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const asksPast = new URLSearchParams(request.url?.split("?")[1]).has(PAST_PARAMETER);
    const connect = attemptsWith(connectToExporter, systemClock, asksPast);
    let viewer: WebSocket | undefined;
    let longest = 0;

    const send = (data: string | Buffer): void => {
      if (viewer === undefined) return;
      longest = Math.max(longest, Buffer.byteLength(data));
      if (viewer.bufferedAmount <= BUFFER_LIMIT + longest) {
        viewer.send(data);
      } else {
        viewer.close(TRY_AGAIN_LATER, "too slow to follow the stream");
      }
    };

    const disconnect = connect(target.url, {
      onOpen: () =>
        this.#gate.admit(request, socket, head, (admitted) => {
          viewer = admitted;
        }),
      onText: (text) => send(redactFrame(text)),
      onBinary(bytes) {
        const text = binaryFrameText(bytes);
        send(text === undefined ? bytes : redactFrame(text));
      },
      onTooLong: (limit) =>
        viewer?.close(TOO_BIG, `raftglass can't relay a frame of more than ${limit}`),
      onClose: (end) => {
        if (viewer === undefined) {
          this.#reportRefusal(target, end);
          refuseHandshake(socket, NOT_REACHED);
        } else {
          closeAlike(viewer, socket, end);
        }
      },
    });

    this.#sockets.add(socket);
    socket.on("error", () => socket.destroy());

    socket.once("close", () => {
      this.#sockets.delete(socket);
      disconnect();
    });
  }

  /** A browser hides why a handshake failed, so the terminal says that the token is wrong. */
  #reportRefusal(target: Target, { status, problem }: ConnectionEnd): void {
    const refusal = `${problem.found} ${problem.advice}`;
    if (status !== 401 || refusal === target.refusal) return;
    target.refusal = refusal;
    this.#say(refusal);
  }
}

/** The most that a close frame can hold. Masking may have made the reason longer. */
const REASON_BYTES = 123;

/** Ends the viewer's connection as the exporter ended ours. */
function closeAlike(
  viewer: WebSocket,
  socket: Duplex,
  { code, closeText = "" }: ConnectionEnd,
): void {
  const reason = maskSecrets(closeText);
  const { read } = new TextEncoder().encodeInto(reason, new Uint8Array(REASON_BYTES));

  // 1006 and 1005 are never sent: they stand for no close frame, and for one without a code.
  if (code === 1006) {
    socket.end();
  } else if (code === 1005) {
    viewer.close();
  } else {
    viewer.close(code, reason.slice(0, read));
  }
}
