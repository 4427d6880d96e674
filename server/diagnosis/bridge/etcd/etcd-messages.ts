/**
 * The part of etcd's API that is used here, in protobuf. Names and numbers are those of its
 * `rpc.proto`, equal in 3.4 to 3.6, so a decoded message looks like the HTTP gateway's JSON.
 */
import protobuf from "protobufjs/light.js";

const header = { type: "ResponseHeader", id: 1 };

const MESSAGES = protobuf.Root.fromJSON({
  nested: {
    ResponseHeader: {
      fields: { cluster_id: { type: "uint64", id: 1 }, member_id: { type: "uint64", id: 2 } },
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
  },
});

export function encodeMessage(type: string, fields: object): Buffer {
  const message = MESSAGES.lookupType(type);
  return Buffer.from(message.encode(message.fromObject(fields)).finish());
}

/** Decodes a message, with 64-bit numbers as strings. Undefined if the bytes are invalid. */
export function decodeMessage(type: string, bytes: Buffer): unknown {
  const message = MESSAGES.lookupType(type);
  try {
    return message.toObject(message.decode(bytes), { longs: String });
  } catch {
    return undefined;
  }
}
