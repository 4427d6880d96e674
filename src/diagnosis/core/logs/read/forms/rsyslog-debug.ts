/** `RSYSLOG_DebugFormat` has each message three times. Each record becomes a syslog line. */
import { type LineForm, RecordPlacer } from "./line-form.ts";

const BEGINS = "Debug line with all properties:";
const PROPERTY = /\b(HOSTNAME|programname|TIMESTAMP): '([^']*)'/g;
const COPY = /^(?:escaped msg|inputname|rawmsg|\$[!./]):/;

export function rsyslogDebugForm(first: readonly string[]): LineForm | undefined {
  if (!first.slice(0, 12).includes(BEGINS)) return undefined;
  const placer = new RecordPlacer();
  const values = new Map<string, string>();
  let part: "properties" | "message" | "copies" = "properties";

  return placer.form((text) => {
    if (text === BEGINS) {
      part = "properties";
    } else if (COPY.test(text)) {
      part = "copies";
    } else if (part === "properties" && text.startsWith("msg: '")) {
      part = "message";
    }

    if (part === "properties") {
      for (const [, key = "", value = ""] of text.matchAll(PROPERTY)) values.set(key, value);
    }

    if (part !== "message") return;
    const message = text.replace(/^msg: ' ?/, "").replace(/'$/, "");
    const [time, host, program] = ["TIMESTAMP", "HOSTNAME", "programname"].map((key) =>
      values.get(key),
    );
    placer.put(time && host ? `${time} ${host} ${program || "-"}: ${message}` : message);
  });
}
