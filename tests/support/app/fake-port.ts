/** For tests: runs the engine without a worker. Its responses also arrive later. */
import type { BrowserEnvironment } from "#viewer/app/socket/index.ts";
import { Engine } from "#classroom/app/simulation/engine/engine.ts";
import type { NumberedRequest, OpenPort } from "#classroom/app/simulation/engine-protocol.ts";

export function fakePort(timer: BrowserEnvironment["timer"]): OpenPort {
  return ({ onResponse }) => {
    const engine = new Engine();
    const waiting: NumberedRequest[] = [];
    let drop: (() => void) | undefined;

    const runNext = (): void => {
      drop = undefined;
      const next = waiting.shift();
      if (next === undefined) return;
      if (waiting.length > 0) drop = timer(0, runNext);
      onResponse(engine.handle(next));
    };

    return {
      send(request) {
        waiting.push(request);
        drop ??= timer(0, runNext);
      },
      close() {
        drop?.();
        waiting.length = 0;
      },
    };
  };
}
