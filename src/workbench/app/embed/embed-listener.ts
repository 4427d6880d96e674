/** Answers the embedding page, with the messages in docs/reference/embedding.md. */
import { reportFailure } from "../browser/index.ts";
import type { Actions, AppStore } from "../store/index.ts";
import { beyondListeners } from "../ui/page/index.ts";
import { asksAlive } from "./alive.ts";
import { type RequestId, PROTOCOL, readRequest } from "./embed-request.ts";
import { type Outcome, performRequest } from "./perform-request.ts";
import { EmbedReporter } from "./embed-reporter.ts";
import { handBackOnSpareKeys } from "./spare-keys.ts";
import { mayGetLiveData, mayGetResponses, parseOrigins } from "./trusted-origins.ts";

export interface EmbedDeps {
  readonly store: AppStore;
  readonly actions: Actions;
  /** The origins that may embed this page, from the server's `raftglass-embed-from` meta tag. */
  readonly allowedOrigins: string | undefined;
}

const LOOK_MS = 200;

export function listen(
  { store, actions, allowedOrigins }: EmbedDeps,
  page: Window,
  isSameOrigin: boolean,
): void {
  const { parent } = page;
  const origins = parseOrigins(allowedOrigins);

  const embeddingPage = (origin: string) => ({
    origin,
    ownOrigin: page.location.origin,
    allowedOrigins: origins,
  });

  /** Where responses go; undefined until the embedding page has sent a request. */
  let origin: string | undefined;
  const send = (message: object): void => {
    if (origin !== undefined) parent.postMessage({ raftglass: PROTOCOL, ...message }, origin);
  };

  const reporter = new EmbedReporter(store, (update) => {
    const isLive = store.getState().session?.name.type === "live";
    if (isLive && (origin === undefined || !mayGetLiveData(embeddingPage(origin)))) return;
    send(update);
  });

  const respond = async (id: RequestId, about: string, result: Promise<Outcome>) => {
    const outcome = await result.catch(
      (error: unknown) => `The request was not carried out: ${reportFailure(error)}.`,
    );
    if (typeof outcome === "string") {
      send({ type: "error", id, about, sentence: outcome });
    } else {
      send({ type: about === "ping" ? "pong" : "done", id, about, ...outcome });
    }
  };

  page.addEventListener("message", ({ source, origin: from, data }: MessageEvent<unknown>) => {
    if (source !== parent || !mayGetResponses(embeddingPage(from))) return;
    const received = asksAlive(data) ? undefined : readRequest(data);
    if (received === undefined) return;

    const { id, about, request } = received;
    const isFirst = origin === undefined;
    origin = from;
    const result = request.ok
      ? performRequest(request.value, { store, actions, isSameOrigin })
      : Promise.resolve<string>(request.error);
    void respond(id, about, result);

    // Start the regular reports with the first request, which tells us the origin to send them to.
    if (isFirst) page.setInterval(() => reporter.reportChanges(), LOOK_MS);
  });

  handBackOnSpareKeys(store);

  // These two messages hold no data, so any origin may read them.
  beyondListeners.add((direction) => {
    const about = direction === "goOn" ? "next" : "previous";
    parent.postMessage({ raftglass: PROTOCOL, type: "beyond", about, stepped: false }, "*");
  });
  parent.postMessage({ raftglass: PROTOCOL, type: "ready" }, "*");
}
