/**
 * The part of etcd's API that is used here, in protobuf. Names and numbers are those of its
 * `rpc.proto`, equal in 3.4 to 3.6, so a decoded message looks like the HTTP gateway's JSON.
 */
import protobuf from "protobufjs/light.js";

const header = { type: "ResponseHeader", id: 1 };
const key = { type: "bytes", id: 1 };

const MESSAGES = protobuf.Root.fromJSON({
  nested: {
    ResponseHeader: {
      fields: {
        cluster_id: { type: "uint64", id: 1 },
        member_id: { type: "uint64", id: 2 },
        revision: { type: "int64", id: 3 },
      },
    },
    StatusRequest: { fields: {} },
    StatusResponse: {
      fields: {
        header,
        version: { type: "string", id: 2 },
        leader: { type: "uint64", id: 4 },
        raftIndex: { type: "uint64", id: 5 },
        raftTerm: { type: "uint64", id: 6 },
        raftAppliedIndex: { type: "uint64", id: 7 },
        errors: { rule: "repeated", type: "string", id: 8 },
      },
    },
    Member: {
      fields: {
        ID: { type: "uint64", id: 1 },
        name: { type: "string", id: 2 },
        peerURLs: { rule: "repeated", type: "string", id: 3 },
        clientURLs: { rule: "repeated", type: "string", id: 4 },
        isLearner: { type: "bool", id: 5 },
      },
    },
    MemberListRequest: { fields: {} },
    MemberListResponse: {
      fields: { header, members: { rule: "repeated", type: "Member", id: 2 } },
    },
    AuthenticateRequest: {
      fields: { name: { type: "string", id: 1 }, password: { type: "string", id: 2 } },
    },
    AuthenticateResponse: { fields: { header, token: { type: "string", id: 2 } } },
    // Only the demo's own cluster gets the following.
    MoveLeaderRequest: { fields: { targetID: { type: "uint64", id: 1 } } },
    MoveLeaderResponse: { fields: {} },
    KeyValue: {
      fields: { key, mod_revision: { type: "int64", id: 3 }, value: { type: "bytes", id: 5 } },
    },
    RangeRequest: {
      fields: {
        key,
        range_end: { type: "bytes", id: 2 },
        limit: { type: "int64", id: 3 },
        serializable: { type: "bool", id: 7 },
      },
    },
    RangeResponse: { fields: { header, kvs: { rule: "repeated", type: "KeyValue", id: 2 } } },
    PutRequest: { fields: { key, value: { type: "bytes", id: 2 } } },
    Compare: {
      // As one of a `oneof`, a version of 0 is sent too.
      oneofs: { target_union: { oneof: ["version"] } },
      fields: { key: { type: "bytes", id: 3 }, version: { type: "int64", id: 4 } },
    },
    RequestOp: {
      fields: {
        request_range: { type: "RangeRequest", id: 1 },
        request_put: { type: "PutRequest", id: 2 },
      },
    },
    ResponseOp: { fields: { response_range: { type: "RangeResponse", id: 1 } } },
    TxnRequest: {
      fields: {
        compare: { rule: "repeated", type: "Compare", id: 1 },
        success: { rule: "repeated", type: "RequestOp", id: 2 },
        failure: { rule: "repeated", type: "RequestOp", id: 3 },
      },
    },
    TxnResponse: { fields: { responses: { rule: "repeated", type: "ResponseOp", id: 3 } } },
  },
});

export function encodeMessage(type: string, fields: object): Buffer {
  const message = MESSAGES.lookupType(type);
  return Buffer.from(message.encode(message.fromObject(fields)).finish());
}

/** Decodes a message, with 64-bit numbers as strings and bytes in Base64. Undefined if the bytes are invalid. */
export function decodeMessage(type: string, bytes: Buffer): unknown {
  const message = MESSAGES.lookupType(type);
  try {
    return message.toObject(message.decode(bytes), { longs: String, bytes: String });
  } catch {
    return undefined;
  }
}
