import { expect, it } from "vitest";
import { STATE, startLiveApp } from "#tests/support/app/app-fixture.ts";
import { isPictureStale } from "./connection-phase.ts";

it("greys the picture from a loss until a new connection sends something readable", () => {
  const { environment, state } = startLiveApp();
  const isGreyAfter = (ms: number): boolean => {
    environment.pass(ms);
    return isPictureStale(state(), state().session!.liveTime());
  };

  expect(isGreyAfter(0)).toBe(false);
  environment.socket.close();
  expect(isGreyAfter(1_000)).toBe(true);
  environment.socket.accept();
  expect(isGreyAfter(300)).toBe(true);
  environment.socket.sendBytes(0, 255);
  environment.socket.send("<html>");
  expect(isGreyAfter(300)).toBe(true);
  environment.socket.send(STATE);
  expect(isGreyAfter(300)).toBe(false);
});
