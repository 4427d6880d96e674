import { describe, expect, it } from "vitest";
import { createFakeStore } from "../../../../tests/support/app/fake-store.ts";
import { instant } from "../../../core/base/index.ts";
import { fakeSession } from "../../../../tests/support/app/fake-session.ts";
import { timeText } from "../time.text.ts";
import { createCommandQueue } from "./command-queue.ts";
import { flushPromises, createDeferred } from "../../../../tests/support/app/fake-promise.ts";

const opened = () => fakeSession(() => instant(0));

function begun() {
  const store = createFakeStore({ session: opened() });
  const done: string[] = [];
  const say = (word: string) => (): void => void done.push(word);
  const loading = createDeferred();
  return { store, done, say, loading, enqueue: createCommandQueue(store) };
}

describe("the command queue", () => {
  it("runs a command at once when none is running", () => {
    const { enqueue, say, done } = begun();
    enqueue(say("one"));
    enqueue(say("other"));
    expect(done).toEqual(["one", "other"]);
  });

  it("runs the others in order after the running one, and then at once again", async () => {
    const { enqueue, say, done, loading } = begun();
    enqueue(() => loading.promise.then(say("there")));
    enqueue(() => flushPromises().then(say("one")));
    enqueue(say("other"));
    expect(done).toEqual([]);
    loading.resolve();
    await flushPromises();
    await flushPromises();
    await flushPromises();
    expect(done).toEqual(["there", "one", "other"]);
    enqueue(say("later"));
    expect(done.at(-1)).toBe("later");
  });

  it("holds a limited number, of which the last one is always the newest", async () => {
    const { enqueue, done, loading } = begun();
    enqueue(() => loading.promise);
    for (let n = 1; n <= 1_000; n += 1) enqueue(() => void done.push(`${n}`));
    loading.resolve();
    await flushPromises();
    expect(done).toHaveLength(32);
    expect([done[0], done[30], done[31]]).toEqual(["1", "31", "1000"]);
  });

  it("drops commands of a source that is no longer open", async () => {
    const { enqueue, store, say, done, loading } = begun();
    enqueue(() => loading.promise);
    enqueue(say("one"));
    const name = { type: "live", url: "ws://other:10100/" } as const;
    store.setState({ session: fakeSession(() => instant(0), name) });
    loading.resolve();
    await flushPromises();
    expect(done).toEqual([]);
    enqueue(say("other"));
    expect(done).toEqual(["other"]);
  });

  it.each(["succeeds", "fails"])(
    "runs commands of a new source when the loading of the first %s",
    async (outcome) => {
      const { enqueue, store, say, done, loading } = begun();
      enqueue(() => loading.promise);
      // More than the queue holds: they must not crowd out the new source's commands.
      for (let n = 0; n < 50; n += 1) enqueue(say("of the first"));
      const name = { type: "live", url: "ws://other:10100/" } as const;
      store.setState({ session: fakeSession(() => instant(0), name) });
      enqueue(say("one"));
      enqueue(say("other"));
      expect(done).toEqual([]);
      if (outcome === "succeeds") loading.resolve();
      else loading.reject(new Error("no answer"));
      await flushPromises();
      expect(done).toEqual(["one", "other"]);
      // A failure for the first source is no longer worth a message.
      expect(store.getState().errorMessage).toBeUndefined();
      enqueue(say("later"));
      expect(done.at(-1)).toBe("later");
    },
  );

  it("drops the others, and says why, when loading fails", async () => {
    const { enqueue, store, say, done, loading } = begun();
    enqueue(() => loading.promise);
    enqueue(say("one"));
    loading.reject(new Error("no answer"));
    await flushPromises();
    expect(done).toEqual([]);
    expect(store.getState().errorMessage).toBe(timeText.pastUnavailable);
    enqueue(say("other"));
    expect(done).toEqual(["other"]);
  });
});
