/** Stands in for the Kubernetes API server on loopback, as far as kubectl needs it for logs. */
import { writeFileSync } from "node:fs";
import { type ServerResponse, createServer } from "node:http";
import { join } from "node:path";
import { onTestFinished, vi } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { freePorts } from "./free-ports.ts";
import { freeFolder } from "./servers.ts";

const RESOURCE = { name: "pods", singularName: "pod", namespaced: true, kind: "Pod" };
const DISCOVERY: Readonly<Record<string, object>> = {
  "/api": { kind: "APIVersions", versions: ["v1"] },
  "/apis": { kind: "APIGroupList", groups: [] },
  "/api/v1": { kind: "APIResourceList", groupVersion: "v1", resources: [RESOURCE] },
};

export class StandInContainer {
  /** All lines of all runs, with their times. */
  text = "";
  /** What the pod's status says, which may lag behind. */
  restarts = 0;
  previous: string[] | undefined;
  current: string[] = [];
  readonly streams = new Set<ServerResponse>();
  #at = Date.UTC(2026, 0, 31, 12);

  /** Without `at`, several lines fall into each second. */
  write(message: string, at = this.#at + 300): void {
    this.#at = at;
    const line = `${new Date(at).toISOString().replace("Z", "000000Z")} ${message}\n`;
    this.text += line;
    this.current.push(line);
    for (const stream of this.streams) stream.write(line);
  }

  endStreams(): void {
    for (const stream of this.streams) stream.end();
    this.streams.clear();
  }

  restart(): void {
    this.endStreams();
    this.previous = this.current;
    this.current = [];
    this.restarts += 1;
  }
}

export class StandInPod {
  readonly containers: ReadonlyMap<string, StandInContainer>;
  readonly main: StandInContainer;
  uid = "first";
  isNodeDown = false;

  constructor(names: readonly string[]) {
    this.containers = new Map(names.map((name) => [name, new StandInContainer()]));
    this.main = requireValue(this.containers.get(names[0] ?? ""), "a pod has a container");
  }

  toObject(name: string): object {
    const containerStatuses = [...this.containers].map(([name, { restarts }]) => ({
      name,
      restartCount: restarts,
      state: { running: {} },
    }));

    const conditions = [{ type: "Ready", status: this.isNodeDown ? "False" : "True" }];
    return {
      kind: "Pod",
      apiVersion: "v1",
      metadata: { name, namespace: "db", uid: this.uid },
      spec: { nodeName: "node", containers: containerStatuses.map(({ name }) => ({ name })) },
      status: { phase: "Running", conditions, containerStatuses },
    };
  }
}

/** Its pods are in the namespace `db` of the context `test`, and have the label `app=etcd`. */
export class StandInApiServer {
  readonly pods = new Map<string, StandInPod>();
  readonly selectors: string[] = [];
  readonly #server = createServer((request, response) =>
    this.#answer(new URL(request.url ?? "", "http://localhost"), response),
  );

  /** Listens, and gives kubectl a configuration that knows no other server. */
  async start(): Promise<void> {
    // A reserved port stays closed after `close`: no other test can take it.
    const [port = 0] = await freePorts(1);
    await new Promise<void>((resolve) => this.#server.listen(port, "127.0.0.1", resolve));
    const server = `http://127.0.0.1:${port}`;
    const home = await freeFolder();

    const configuration = {
      apiVersion: "v1",
      kind: "Config",
      "current-context": "other",
      clusters: [{ name: "test", cluster: { server } }],
      contexts: [
        { name: "test", context: { cluster: "test", namespace: "db" } },
        { name: "other", context: { cluster: "test", namespace: "other" } },
      ],
    };

    writeFileSync(join(home, "config"), JSON.stringify(configuration));
    vi.stubEnv("KUBECONFIG", join(home, "config")).stubEnv("HOME", home);

    onTestFinished(() => {
      this.close();
      vi.unstubAllEnvs();
    });
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  addPod(name: string, containers: readonly string[] = ["etcd"]): StandInPod {
    const pod = new StandInPod(containers);
    this.pods.set(name, pod);
    return pod;
  }

  #answer({ pathname, searchParams }: URL, response: ServerResponse): void {
    const send = (json: object, code = 200): void =>
      void response
        .writeHead(code, { "content-type": "application/json" })
        .end(JSON.stringify(json));

    const refuse = (code: number, reason: string, message: string): void =>
      send({ kind: "Status", apiVersion: "v1", status: "Failure", code, reason, message }, code);
    const discovery = DISCOVERY[pathname];
    if (discovery !== undefined) return send(discovery);

    const [, namespace, name, log] =
      /^\/api\/v1\/namespaces\/([^/]+)\/pods(?:\/([^/]+))?(\/log)?$/.exec(pathname) ?? [];
    if (namespace !== undefined && name === undefined) {
      const selector = searchParams.get("labelSelector") ?? "";
      this.selectors.push(selector);
      const pods = namespace === "db" && selector === "app=etcd" ? [...this.pods] : [];
      const items = pods.map(([name, pod]) => pod.toObject(name));
      return send({ kind: "PodList", apiVersion: "v1", metadata: {}, items });
    }

    const pod = namespace === "db" ? this.pods.get(name ?? "") : undefined;
    if (pod === undefined) return refuse(404, "NotFound", `pods "${name}" not found`);
    if (log === undefined) return send(pod.toObject(name ?? ""));
    if (pod.isNodeDown) return refuse(500, "", "dial tcp: connect: no route to host");

    const container = pod.containers.get(searchParams.get("container") ?? "");
    const lines =
      searchParams.get("previous") === "true" ? container?.previous : container?.current;
    if (container === undefined || lines === undefined) {
      return refuse(400, "BadRequest", "previous terminated container not found");
    }

    const since = Date.parse(searchParams.get("sinceTime") ?? "1970-01-01T00:00:00Z");
    response.write(lines.filter((line) => Date.parse(line.split(" ")[0] ?? "") >= since).join(""));

    if (searchParams.get("follow") !== "true") {
      response.end();
      return;
    }

    container.streams.add(response);
    response.on("close", () => container.streams.delete(response));
  }
}
