/** Asks the user's kubectl for pods and their logs. Every value is passed as `--option=VALUE`. */
import { type Result, displayText, fail, isObject, ok } from "#viewer/core/base/index.ts";
import { PROGRAM_TIMEOUT_MS, ProgramError, startProgram } from "../child-program.ts";
import { LineDecoder } from "../line-decoder.ts";

export interface PodQuery {
  readonly selector: string;
  readonly namespace?: string | undefined;
  readonly context?: string | undefined;
}

export interface PodContainer {
  readonly pod: string;
  readonly name: string;
  readonly node: string;
  readonly restarts: number;
  readonly isRunning: boolean;
  /** Changes when the container starts or ends, and when its pod or node stops being ready. */
  readonly state: string;
}

export interface LogRequest {
  readonly mode: "previous" | "current" | "follow";
  /** The time from which to read, in RFC 3339. */
  readonly since?: string | undefined;
}

/** The most containers that are followed, since each needs a kubectl process. */
const CONTAINERS_LIMIT = 50;
const LIST_LIMIT_BYTES = 50_000_000;
const NAME = /^[a-z\d][a-z\d.-]{0,252}$/;
const API_SERVER_DOWN =
  /no answer|refused|Unable to connect|time(?:d )?out|etcdserver|Unavailable|InternalError/i;

/** Lists the containers of the matching pods. Fails with a sentence that says what to do. */
export async function listContainers(
  query: PodQuery,
  stop: AbortSignal,
): Promise<Result<readonly PodContainer[], string>> {
  const pieces: Buffer[] = [];
  let length = 0;
  try {
    const words = ["get", "pods", `--selector=${query.selector}`, "--output=json"];
    for await (const piece of kubectl(words, query, stop, PROGRAM_TIMEOUT_MS)) {
      length += piece.length;
      if (length > LIST_LIMIT_BYTES) return fail(tooMany(query));
      pieces.push(piece);
    }
    const list: unknown = JSON.parse(String(Buffer.concat(pieces)));
    const containers = listAt(list, "items").flatMap(containersOf);
    return containers.length > CONTAINERS_LIMIT ? fail(tooMany(query)) : ok(containers);
  } catch (error) {
    if (stop.aborted) return fail("Stopped before the pods were listed.");
    if (!(error instanceof ProgramError)) {
      return fail("kubectl did not return the list of pods as JSON.");
    }

    if (error.isNotInstalled) return fail("--kubectl needs kubectl, which is not in PATH.");
    const problem = `kubectl can't list the pods: ${error.message.replace(/ - did you .*/, "")}.`;
    if (!API_SERVER_DOWN.test(error.message)) return fail(problem);

    return fail(
      `${problem} If the cluster's own etcd has no quorum, the logs are in /var/log/pods on ` +
        "each host: raftglass --follow HOST:/var/log/pods",
    );
  }
}

/** Like `listContainers`, but fails if no pod matches. */
export async function findContainers(
  query: PodQuery,
  stop: AbortSignal,
): Promise<Result<readonly PodContainer[], string>> {
  const listed = await listContainers(query, stop);
  if (!listed.ok || listed.value.length > 0) return listed;
  const { selector, namespace } = query;
  const where =
    namespace === undefined ? "the current namespace" : `namespace ${displayText(namespace)}`;
  return fail(
    `No pod in ${where} matches ${displayText(selector, 200)}. ` +
      "Check --namespace, and the labels with: kubectl get pods --show-labels",
  );
}

/** Whole lines, each prefixed with the time the node received it. Throws a `ProgramError`. */
export async function* logLines(
  query: PodQuery,
  { pod, name }: PodContainer,
  { mode, since }: LogRequest,
  stop: AbortSignal,
): AsyncGenerator<readonly string[]> {
  const words = ["logs", `pod/${pod}`, `--container=${name}`, "--timestamps"];
  if (mode !== "current") words.push(`--${mode}`);
  if (since !== undefined) words.push(`--since-time=${since}`);
  const decoder = new LineDecoder();

  // Keep only lines with a timestamp: if a log is gone, the node sends an error message without
  // one.
  const linesIn = (text: string): string[] => text.match(/^\d{4}-\d\d-\d\dT[^\n]*\n/gm) ?? [];
  try {
    const timeoutMs = mode === "follow" ? undefined : PROGRAM_TIMEOUT_MS;
    for await (const piece of kubectl(words, query, stop, timeoutMs)) {
      yield linesIn(decoder.add(piece));
    }
    // Only a finished run's last line is complete. Otherwise the next request brings it whole.
    if (mode === "previous") yield linesIn(decoder.end());
  } catch (error) {
    // The container has not started yet, or has no previous run.
    const hasNoLog = error instanceof ProgramError && error.message.includes("(BadRequest)");
    if (!hasNoLog) throw error;
  }
}

async function* kubectl(
  words: readonly string[],
  { namespace, context }: PodQuery,
  stop: AbortSignal,
  timeoutMs: number | undefined,
): AsyncGenerator<Buffer> {
  const scope = Object.entries({ namespace, context }).flatMap(([option, value]) =>
    value === undefined ? [] : [`--${option}=${value}`],
  );
  const program = startProgram("kubectl", [...words, ...scope], stop);
  program.input.end();

  try {
    let piece = await program.next(timeoutMs);
    while (piece !== undefined) {
      yield piece;
      piece = await program.next(timeoutMs);
    }
  } finally {
    program.kill();
  }
}

function tooMany({ selector }: PodQuery): string {
  const name = displayText(selector, 200);
  return `${name} matches more than ${CONTAINERS_LIMIT} containers. Use a narrower selector.`;
}

function containersOf(item: unknown): readonly PodContainer[] {
  const pod = valueAt(item, "metadata", "name");
  if (typeof pod !== "string" || !NAME.test(pod)) return [];

  const node = JSON.stringify(valueAt(item, "spec", "nodeName") ?? "");
  const ready = listAt(item, "status", "conditions").find(
    (one) => valueAt(one, "type") === "Ready",
  );

  return listAt(item, "spec", "containers").flatMap((container) => {
    const name = valueAt(container, "name");
    if (typeof name !== "string" || !NAME.test(name)) return [];
    const statuses = listAt(item, "status", "containerStatuses");
    const status = statuses.find((one) => valueAt(one, "name") === name);
    const restarts = Number(valueAt(status, "restartCount")) || 0;
    const isRunning = valueAt(status, "state", "running") !== undefined;
    const facts = [valueAt(item, "metadata", "uid"), valueAt(ready, "status"), restarts];
    const state = JSON.stringify([...facts, valueAt(status, "state")]);
    return [{ pod, name, node, restarts, isRunning, state }];
  });
}

function valueAt(json: unknown, ...keys: readonly string[]): unknown {
  return keys.reduce((value, key) => (isObject(value) ? value[key] : undefined), json);
}

function listAt(json: unknown, ...keys: readonly string[]): readonly unknown[] {
  const value = valueAt(json, ...keys);
  return Array.isArray(value) ? value : [];
}
