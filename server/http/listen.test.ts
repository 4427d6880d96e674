import { type Server, createServer } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { type ListenOptions, listen } from "./listen.ts";

const PLACE: ListenOptions = { host: "127.0.0.1", port: 10101, portOption: "--port" };

/** Its first port is refused, as Windows refuses one that Hyper-V has reserved. */
function refusedServer(): Server {
  const server = createServer();
  onTestFinished(() => void server.close());
  vi.spyOn(server, "listen").mockImplementationOnce(() => {
    server.emit("error", Object.assign(new Error("permission denied"), { code: "EACCES" }));
    return server;
  });
  return server;
}

it("moves away from a default port that the system has reserved", async () => {
  const server = refusedServer();
  const result = await listen(server, { ...PLACE, mayMove: true });
  expect(server.address()).toMatchObject({ port: result.ok && result.value });
});

it.each([
  [80, "Choose a port above 1023 with --port."],
  [10101, "The system may have reserved it. Choose another port with --port."],
])("says what to do if the chosen port %d is refused", async (port, advice) => {
  expect(await listen(refusedServer(), { ...PLACE, port })).toEqual({
    ok: false,
    error: `This user may not open 127.0.0.1:${port}. ${advice}`,
  });
});
