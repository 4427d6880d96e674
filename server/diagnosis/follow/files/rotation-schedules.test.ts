/** However a log is rotated, truncated and compressed, each line arrives once, in order. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { ok, randomFrom } from "#viewer/core/base/index.ts";
import { LogWriter } from "#tests/support/server/log-writer.ts";
import { RecordingSink } from "#tests/support/server/recording-sink.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import type { FileAccess } from "./file-access.ts";
import { FileWatch } from "./file-watch.ts";
import { localFiles } from "./local-files.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

const SEEDS = shortOrLong(8, 400);
const STEPS = 30;

it.each(Array.from({ length: SEEDS }, (_, seed) => seed))(
  "holds for seed %i, with the writer acting between any two operations of the reader",
  { tags: "long" },
  async (seed) => {
    const random = randomFrom(seed);
    const folder = await folderOf({});
    const log = new LogWriter(join(folder, "x.log"));
    const write = (): void => log.write(Math.ceil(random() ** 4 * 200));

    const actions = [
      write,
      write,
      write,
      () => log.rotate(),
      () => log.copyAndTruncate(),
      () => log.compress(),
      () => log.renameAndCreate(),
    ];

    let steps = 0;
    let mustReopen = false;

    const act = (): void => {
      for (; steps < STEPS && random() < 0.2; steps += 1) {
        const action = actions[Math.floor(random() * actions.length)]!;
        if (mustReopen && action !== write) log.reopen();
        mustReopen = action === actions.at(-1) || (mustReopen && action === write);
        action();
      }
    };

    const local = localFiles();
    const files: FileAccess = {
      paths: local.paths,
      pollMs: 1,
      realPath: (path) => local.realPath(path),
      list: (path) => local.list(path).finally(act),
      stat: (paths) => local.stat(paths).finally(act),
      read: (path, offset, length) => local.read(path, offset, length).finally(act),
      // Files on other hosts can't be kept open.
      ...(seed % 2 === 0 && { pin: (path) => local.pin!(path), unpin: (pin) => local.unpin!(pin) }),
    };

    write();
    const sink = new RecordingSink();
    const targets = [seed % 4 < 2 ? folder : log.path];

    const following = sink.follow((say) => async (_sink, stop) => {
      const watch = new FileWatch({ files, targets, sink, stop, say });
      await watch.catchUp();
      await watch.keepUp().catch(() => expect(stop.aborted).toBe(true));
      return ok(await watch.close());
    });

    await expect.poll(() => steps, { interval: 10 }).toBe(STEPS);
    await sink.holds({ [log.path]: log.text });
    sink.stop();
    await following;
    expect(sink.notes.filter((note) => !note.includes("Waiting"))).toEqual([]);
  },
);
