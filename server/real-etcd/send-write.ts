/** Sends a write, and makes sure that one which is called refused has had no effect. */
import { type Result, fail } from "#viewer/core/base/index.ts";
import type { RpcFailure, MemberClient, StoredRange } from "./member-client.ts";
import { type WriteAttempt, receiptOf, receiptsPrefix, transactionOf } from "./serial-numbers.ts";

export async function sendWrite(
  client: Pick<MemberClient, "write" | "peek">,
  attempt: WriteAttempt,
): Promise<Result<StoredRange, RpcFailure>> {
  const result = await client.write(transactionOf(attempt));
  if (result.ok || result.error.kind !== "refused" || !result.error.reason) return result;
  // etcd applies the write that exceeds its quota, and only then answers with an error.
  const receipts = await client.peek({ key: receiptsPrefix(attempt), isPrefix: true });
  const hadNoEffect = receipts !== undefined && receiptOf(receipts.pairs, attempt) === undefined;
  return hadNoEffect ? result : fail({ ...result.error, kind: "error" });
}
