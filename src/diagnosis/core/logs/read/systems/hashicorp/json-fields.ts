/** go-hclog's JSON has Go's raw values where its text has their names. This gives the text. */
import { isObject } from "#viewer/core/base/index.ts";

const SUFFRAGES: readonly string[] = ["Voter", "Nonvoter", "Staging"];

/** Formats a field of a JSON log as the text log would show it. */
export function fieldText(value: unknown): string {
  if (typeof value === "string" || typeof value === "number") return String(value);
  if (!isObject(value)) return "";
  const { ID: id, Address: address, Suffrage: suffrage, IP: host, Port: port } = value;
  if (typeof host === "string" && typeof port === "number") {
    return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
  }
  const kind = (typeof suffrage === "number" && SUFFRAGES[suffrage]) || "Server";
  return typeof id === "string" && typeof address === "string" ? `{${kind} ${id} ${address}}` : "";
}

/** Rewrites each `@module` field as the `] module: ` of a text line, for patterns that seek it. */
export function withTextModules(text: string): string {
  if (!text.includes("@module")) return text;
  return text.replaceAll(/@module\\{0,8}": ?\\{0,8}"([\w.-]+)/g, "] $1: ");
}
