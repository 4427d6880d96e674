import { expect, test } from "vitest";
import { PriorityQueue } from "./priority-queue.ts";

test("the lowest priority is taken first, and in order of arrival", () => {
  const queue = new PriorityQueue();
  queue.put(1, 7);
  queue.put(2, 3);
  queue.put(3, 7);
  expect(queue.take()).toBe(2);
  expect(queue.take()).toBe(1);
  queue.put(4, 2);
  queue.put(5, 7);
  expect([queue.take(), queue.take(), queue.take(), queue.take()]).toEqual([4, 3, 5, undefined]);
  queue.put(6, 3);
  expect([queue.take(), queue.take()]).toEqual([6, undefined]);
});
