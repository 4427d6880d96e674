/** A bridge asks each member 864,000 times a day: what a request leaves behind adds up. */
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it, onTestFinished } from "vitest";
import { createHttpClient } from "./http-client.ts";

const QUESTIONS = 1_000;
const BYTES_PER_QUESTION = 30;

it("an HTTP client keeps nothing of its earlier questions", async () => {
  setFlagsFromString("--expose-gc");
  const collectGarbage = runInNewContext("gc") as () => void;
  const server = createServer((_, response) => response.end("here"));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const client = createHttpClient(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);

  onTestFinished(() => {
    client.close();
    server.close();
  });

  const heapAfterQuestions = async (): Promise<number> => {
    for (let count = 0; count < QUESTIONS; count += 1) await client.request({ path: "/" });
    collectGarbage();
    return process.memoryUsage().heapUsed;
  };

  let last = await heapAfterQuestions();
  let least = Infinity;

  // Other things grow now and then; what each question leaves behind grows every time.
  for (let round = 0; round < 15 && least >= BYTES_PER_QUESTION; round += 1) {
    const now = await heapAfterQuestions();
    least = Math.min(least, (now - last) / QUESTIONS);
    last = now;
  }

  expect(least).toBeLessThan(BYTES_PER_QUESTION);
});
