/** Handles the demo's HTTP actions. It accepts them only from its own page, on its own machine. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { DemoChoices, DemoCommand } from "#viewer/core/protocol/index.ts";
import { isLoopbackHost } from "./address.ts";
import { ACTION_NAMES, readDemoCommand } from "./demo-command.ts";
import { createRateLimiter } from "./limits.ts";
import { sendPlainResponse } from "./plain-response.ts";

/**
 * A GET of this path lists the possible actions. A POST to `/demo/ACTION` performs one, then lists
 * them.
 */
export const DEMO_PATH = "/demo/";

export interface DemoControls {
  readonly choices: () => DemoChoices;
  /** The sentence says what was done, or why nothing was. */
  readonly perform: (command: DemoCommand) => {
    readonly isDone: boolean;
    readonly sentence: string;
  };
}

/** The page posts here once it shows the demo. It is relative, as a proxy may add a folder. */
export const SHOWN_PATH = "demo/shown";

/** Learns when a browser asks for the page, and when that page is on the screen. */
export interface PageAudience {
  onPageRequested(): void;
  onPageShown(): void;
}

const RATE = { perSecond: 10, burst: 50 };
const PROXY_HEADER = /^(?:forwarded|via|x-forwarded-.+|x-real-ip)$/;

/**
 * Whether the request comes directly from this machine. `host` is the name in its Host header. The
 * token can't decide this, because every viewer has it.
 */
export function isFromThisMachine(
  {
    socket,
    headers,
  }: Pick<IncomingMessage, "headers"> & { socket: { remoteAddress?: string | undefined } },
  host: string,
): boolean {
  const peer = (socket.remoteAddress ?? "").replace(/^::ffff:/, "");
  const isProxied = Object.keys(headers).some((name) => PROXY_HEADER.test(name));
  return isLoopbackHost(peer) && isLoopbackHost(host) && !isProxied;
}

/** No empty body is longer, in bytes. */
const EMPTY_BODY_LIMIT = 1_024;
/** What clients send for no parameters: nothing, empty JSON, or a multipart form without parts. */
const EMPTY_BODY = /^(?:.{0,2}|\{\s*\}|\[\s*\]|null|(?:--\S+\s+)?--\S+--)$/;

/** Reads a request's body, and says if it is empty. If the request is aborted, it says nothing. */
function checkBody(request: IncomingMessage, answer: (isEmpty: boolean) => void): void {
  let body = "";
  const onEnd = (): void => answer(EMPTY_BODY.test(body.trim()));
  const onData = (chunk: Buffer): void => {
    body += chunk.toString("latin1");
    if (body.length <= EMPTY_BODY_LIMIT) return;
    request.off("data", onData).off("end", onEnd);
    answer(false);
  };
  request.on("data", onData).on("end", onEnd);
}

type DemoHandler = (request: IncomingMessage, response: ServerResponse, host: string) => void;

/** The handler is for requests below `DEMO_PATH` that have passed the access check. */
export function createDemoHandler(demo: DemoControls): DemoHandler {
  const isWithinRate = createRateLimiter(RATE, () => performance.now());
  return (request, response, host) => {
    const { method, url = "", headers } = request;
    const refuse = (status: number, sentence: string): void =>
      sendPlainResponse(response, { status, sentence });

    const sendChoices = (status: number, sentence?: string): void => {
      response.writeHead(status, {
        "Content-Type": "application/json",
        "Cache-Control": "no-store",
      });
      response.end(JSON.stringify({ ...demo.choices(), sentence }));
    };
    if (!isFromThisMachine(request, host)) {
      return refuse(403, "The demo takes actions only from the machine that it runs on.");
    }

    if (method === "GET" && url === DEMO_PATH) return sendChoices(200);
    const [path = ""] = url.split("?", 1);
    const action = ACTION_NAMES.find((name) => path === DEMO_PATH + name);
    if (method !== "POST" || action === undefined) {
      return refuse(404, `The demo takes a POST to one of: ${ACTION_NAMES.join(", ")}.`);
    }

    if (headers.origin !== `http://${headers.host}`) {
      return refuse(403, "The demo takes actions only from its own page.");
    }

    if (!isWithinRate()) {
      return refuse(429, `The demo takes at most ${RATE.perSecond} actions a second.`);
    }

    const perform = (): void => {
      const command = readDemoCommand(action, new URLSearchParams(url.slice(path.length)));
      if (!command.ok) return refuse(400, command.error);
      const { isDone, sentence } = demo.perform(command.value);
      return sendChoices(isDone ? 200 : 409, sentence);
    };
    if (url !== path) return perform();

    // If a body that names a member were ignored, `crash` would hit the leader instead.
    return checkBody(request, (isEmpty) => {
      if (isEmpty) {
        perform();
      } else {
        refuse(400, "The demo takes no body. Put parameters into the URL: ?member=UUID.");
      }
    });
  };
}
