/** Calls etcd's API with the token of the user who is logged in. */
import * as v from "valibot";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import type { User } from "../client/credentials.ts";
import type { ProcessClock } from "../../../shared/clock.ts";
import type { EtcdMethod, EtcdClient } from "./etcd-client.ts";
import type { RequestFailure } from "../client/failure.ts";
import { objectWith, validate } from "#viewer/core/base/schemas.ts";
import { NOT_ETCD } from "./etcd-responses.ts";

export interface EtcdSession {
  /** The response as JSON, or why there is none. */
  readonly call: (
    client: EtcdClient,
    method: EtcdMethod,
  ) => Promise<Result<unknown, RequestFailure>>;
}

/**
 * Logs in only if there is a `user`. The token goes to an address only after that has asked for
 * one: many requests need none, and the first response may reveal that another server is there.
 */
export function createEtcdSession(clock: ProcessClock, user?: User): EtcdSession {
  const login = user && createEtcdLogin(clock, user);
  const loginClients = new WeakSet<EtcdClient>();

  return {
    async call(client, method) {
      const token = loginClients.has(client) ? login?.token() : undefined;
      let answer = await client.call(method, {}, token);
      if (!answer.ok && answer.error.wantsLogin === true && login !== undefined) {
        if (!client.maySendPassword) {
          return fail({ text: "it asks for the password over plain http", kind: "login" });
        }
        loginClients.add(client);
        // Another request may have renewed the token meanwhile.
        const isOurs = login.token() === token || login.token() === undefined;
        const renewed = isOurs ? await login.renew(client) : ok(undefined);
        if (!renewed.ok) return renewed;
        answer = await client.call(method, {}, login.token());
      }

      if (answer.ok) return answer;
      // After a connection failure another server may answer at this address, so withhold the
      // token.
      if (answer.error.isFromEtcd !== true) loginClients.delete(client);

      return answer;
    },
  };
}

/** The least time between two logins, so that a refused password is not retried at every poll. */
const LOGIN_EVERY_MS = 5_000;

/** The token goes into a header, so it must be printable ASCII. */
const LOGGED_IN = objectWith({ token: v.pipe(v.string(), v.regex(/^[\x21-\x7e]{1,8192}$/)) });

function loginFailed({ text }: RequestFailure): RequestFailure {
  return { text: `the login failed: ${text}`, kind: "login" };
}

const WRONG_PASSWORD: RequestFailure = {
  text: "it rejected the user name or password",
  kind: "login",
};

/** Logs in to etcd, one login at a time. All members accept the same token. */
function createEtcdLogin(clock: ProcessClock, user: User) {
  let token: string | undefined;
  let last:
    | { readonly at: number; readonly done: Promise<Result<void, RequestFailure>> }
    | undefined;
  let isPending = false;

  const logIn = async (client: EtcdClient): Promise<Result<void, RequestFailure>> => {
    isPending = true;
    const answer = await client.call("Authenticate", user, undefined);
    isPending = false;

    if (!answer.ok) {
      const { isInvalid, wantsLogin } = answer.error;
      const isRefused = isInvalid === true || wantsLogin === true;
      return fail(isRefused ? WRONG_PASSWORD : loginFailed(answer.error));
    }

    const loggedIn = validate(LOGGED_IN, answer.value);
    if (loggedIn === undefined) return fail(loginFailed(NOT_ETCD));

    ({ token } = loggedIn);
    return ok(undefined);
  };

  return {
    /** The newest token. A failed login does not remove it. */
    token: () => token,
    /** Requests a token, or waits for the pending login. Fails with the reason. */
    renew(client: EtcdClient) {
      const now = clock.now();
      if (last === undefined || (!isPending && now - last.at >= LOGIN_EVERY_MS)) {
        last = { at: now, done: logIn(client) };
      }
      return last.done;
    },
  };
}
