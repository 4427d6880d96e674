import { expect, it, onTestFinished } from "vitest";
import type { ListedMember } from "./etcd-responses.ts";
import { createMemberAddress } from "./member-address.ts";
import {
  CONNECTION_LOST,
  CONNECTION_REFUSED,
  NO_ANSWER,
  type RequestFailure,
} from "../client/failure.ts";

const KNOWN = "https://10.0.0.1:2379";
const LISTED: ListedMember = {
  id: "1",
  name: "n1",
  clientUrls: ["http://10.0.0.1:2379", "https://10.0.0.2:2379"],
  peerUrls: [],
  learner: false,
};

function addressOf(known: readonly string[]): ReturnType<typeof createMemberAddress> {
  const address = createMemberAddress({ known, written: [KNOWN], tls: {} });
  onTestFinished(address.close);
  return address;
}

it("leads to a written address with secrets, to an advertised one by its scheme", () => {
  const address = addressOf([KNOWN]);
  const permissions: (boolean | undefined)[] = [];
  for (let attempt = 0; attempt < 3; attempt += 1) {
    permissions.push(address.client(LISTED)?.maySendPassword);
    address.fail(CONNECTION_REFUSED);
  }
  expect(permissions).toEqual([true, false, true]);
});

it("gives one reason while the member's addresses fail in turn, each in its own way", () => {
  const address = addressOf([]);
  const reasons = [CONNECTION_REFUSED, NO_ANSWER];
  const permissions = new Set<RequestFailure>();
  for (let attempt = 0; attempt < 10; attempt += 1) {
    address.client(LISTED);
    permissions.add(address.fail(reasons[attempt % 2] ?? CONNECTION_LOST));
  }

  expect([...permissions]).toEqual([CONNECTION_REFUSED]);
  address.succeed();
  address.client(LISTED);
  expect(address.fail(CONNECTION_LOST)).toBe(CONNECTION_LOST);
});
