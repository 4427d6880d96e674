/** `RAFTGLASS_LONG=1` runs long properties whole; without it they run a small share. */

const IS_LONG = process.env["RAFTGLASS_LONG"] === "1";

export function shortOrLong<T>(short: T, long: T): T {
  return IS_LONG ? long : short;
}
