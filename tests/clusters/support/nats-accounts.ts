/** The accounts of a NATS cluster: one with streams, and the system's. */

export interface NatsAccounts {
  /** The account of the streams, as the servers' logs name it. */
  readonly id: string;
  /** Their part of each server's configuration. */
  readonly config: string;
  /** What a client of that account says of itself. */
  readonly login: (account: NatsAccount) => object;
}

/** The account of the streams, and its user; the system account's is SYS. */
export const ACCOUNT = "APP";
export type NatsAccount = typeof ACCOUNT | "SYS";

const user = (of: NatsAccount): string => `users = [{ user: ${of}, password: ${of} }]`;

export const ACCOUNTS_WITH_PASSWORDS: NatsAccounts = {
  id: ACCOUNT,
  config: `accounts {
  SYS { ${user("SYS")} }
  ${ACCOUNT} { jetstream: enabled, ${user(ACCOUNT)} }
}
system_account: SYS`,
  login: (account) => ({ user: account, pass: account }),
};
