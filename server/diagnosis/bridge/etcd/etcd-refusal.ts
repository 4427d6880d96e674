/** Describes in a few words why etcd refused a request, and detects that it wants a login. */
import * as v from "valibot";
import { displayText, parseJson } from "#viewer/core/base/index.ts";
import {
  CONNECTION_LOST,
  MAX_TEXT_LENGTH,
  NEEDS_USER,
  NO_ANSWER,
  type RequestFailure,
  failureIn,
  statusFailure,
} from "../client/failure.ts";
import type { GrpcReply } from "../client/grpc-client.ts";
import { TEXT, objectWith, validate } from "#viewer/core/base/schemas.ts";

export interface EtcdRefusal extends RequestFailure {
  /** The error came from etcd itself, so the transport works. */
  readonly isFromEtcd?: true;
  /**
   * The server wants a token, or doesn't know ours. Not set if the user merely lacks permission.
   */
  readonly wantsLogin?: true;
  /** The server rejected the request's content, such as a wrong password. */
  readonly isInvalid?: true;
}

/** Describes an error status from an HTTP page such as `/debug/vars`. */
export function pageRefusal(status: number, body: string): RequestFailure {
  return status === 401 || status === 403 ? NEEDS_USER : statusFailure(status, body);
}

const IS_LEARNER: RequestFailure = {
  text: "it is a learner and can't list the members",
  kind: "learner",
};
/** A learner's error for any call but `Status` (`isRPCSupportedForLearner`, 3.4 to 3.6). */
const LEARNER = "rpc not supported for learner";
/**
 * The errors for a missing or outdated token. Only their text sets them apart from other invalid
 * arguments (`rpctypes/error.go`).
 */
const WANTS_TOKEN = /user name is empty|revision of auth store is old/;
/** The prefix of all error texts that come from etcd itself. */
const OWN_TEXT = "etcdserver: ";

const INVALID_ARGUMENT = 3;
const DEADLINE_EXCEEDED = 4;
const PERMISSION_DENIED = 7;
const UNAVAILABLE = 14;
const UNAUTHENTICATED = 16;

export function grpcRefusal({ status, statusText }: Omit<GrpcReply, "message">): EtcdRefusal {
  const wantsToken = status === INVALID_ARGUMENT && WANTS_TOKEN.test(statusText);
  const isInvalid = status === INVALID_ARGUMENT && !wantsToken;
  return {
    ...grpcFailure(status, statusText),
    ...(statusText.startsWith(OWN_TEXT) && { isFromEtcd: true }),
    ...((wantsToken || status === UNAUTHENTICATED) && { kind: "login", wantsLogin: true }),
    ...(isInvalid && { isInvalid }),
  };
}

function grpcFailure(status: number, statusText: string): RequestFailure {
  if (statusText.includes(LEARNER)) return IS_LEARNER;
  if (status === UNAUTHENTICATED || status === PERMISSION_DENIED) return NEEDS_USER;
  // The gRPC library itself also returns the next two statuses, when the connection fails.
  if (status === DEADLINE_EXCEEDED) return NO_ANSWER;
  if (status === UNAVAILABLE && !statusText.startsWith(OWN_TEXT)) {
    return failureIn(statusText) ?? CONNECTION_LOST;
  }
  const words = statusText === "" ? "" : `: ${displayText(statusText, MAX_TEXT_LENGTH)}`;
  return { text: `it returned gRPC status ${status}${words}` };
}

/** The gateway sends gRPC's status and text as JSON. */
const GATEWAY_ERROR = objectWith({ code: v.number(), message: TEXT });

export function gatewayRefusal(status: number, body: string): EtcdRefusal {
  const error = validate(GATEWAY_ERROR, parseJson(body));
  if (error === undefined) return pageRefusal(status, body);
  return grpcRefusal({ status: error.code, statusText: error.message });
}
