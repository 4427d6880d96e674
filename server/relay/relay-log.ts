/** The relay's log: sentences for people, or JSON for machines. */
import { displayText } from "#viewer/core/base/index.ts";

type LogFields = Readonly<Record<string, string | number | undefined>>;

export interface RelayLog {
  /**
   * Written only in the JSON format. A line for every viewer that joins or leaves would flood a
   * terminal.
   */
  debug(event: string, facts: LogFields): void;
  info(event: string, facts: LogFields): void;
  warn(event: string, facts: LogFields): void;
}

export type LogFormat = "text" | "json";

/** The most characters of a logged text, which may come from an exporter or a viewer. */
const TEXT_LIMIT = 300;

export function createRelayLog(
  format: LogFormat,
  write: (line: string) => void,
  wall: () => Date = () => new Date(),
): RelayLog {
  const logAt = (level: "debug" | "info" | "warn") => (event: string, facts: LogFields) => {
    if (format === "json") {
      write(JSON.stringify({ time: wall().toISOString(), level, event, ...safe(facts) }));
    } else if (level !== "debug") {
      write(`${level === "warn" ? "Warning: " : ""}${sentence(event, facts)}`);
    }
  };
  return { debug: logAt("debug"), info: logAt("info"), warn: logAt("warn") };
}

function safe(facts: LogFields): LogFields {
  const pairs = Object.entries(facts).map(([name, fact]) => [
    name,
    typeof fact === "string" ? displayText(fact, TEXT_LIMIT) : fact,
  ]);
  return Object.fromEntries(pairs) as LogFields;
}

/** Formats an entry as text, such as "viewer cut (protocol plain, code 1013)". */
function sentence(event: string, facts: LogFields): string {
  const known = Object.entries(safe(facts)).filter(([, fact]) => fact !== undefined);
  const listed = known.map(([name, fact]) => `${name} ${fact}`).join(", ");
  return listed === "" ? event : `${event} (${listed})`;
}
