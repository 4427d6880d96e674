/** Logs as `sort`, `fmt`, Splunk and rsyslog's debug format leave them. */
import { type LogLines, changeLines } from "./log-samples.ts";

const eachFile = (logs: LogLines, change: (lines: readonly string[]) => readonly string[]) =>
  Object.fromEntries(Object.entries(logs).map(([file, lines]) => [file, change(lines)]));

export function afterSort(logs: LogLines): LogLines {
  return eachFile(logs, (lines) => lines.toSorted());
}

export function afterTac(logs: LogLines): LogLines {
  return eachFile(logs, (lines) => lines.toReversed());
}

/** As `grep` leaves them if it is run for one level after the other. */
export function byLevel(logs: LogLines): LogLines {
  const levelOf = (line: string) => /\b(?:info|warn|error|inf|wrn|err)\b/i.exec(line)?.[0] ?? "";
  return eachFile(logs, (lines) => lines.toSorted((a, b) => levelOf(a).localeCompare(levelOf(b))));
}

export function afterFmt(logs: LogLines): LogLines {
  return eachFile(logs, (lines) => lines.join(" ").match(/\S.{0,73}(?= |$)|\S+/g) ?? []);
}

/** As Splunk exports a source whose lines it has joined. */
export function inJoinedRecords(logs: LogLines): LogLines {
  return eachFile(logs, (lines) => [JSON.stringify({ result: { _raw: lines.join("\n") } })]);
}

export function inRsyslogDebug(logs: LogLines): LogLines {
  return changeLines(logs, (line, file) => [
    "Debug line with all properties:",
    `FROMHOST: 'relay', fromhost-ip: '192.0.2.1', HOSTNAME: '${file.slice(0, 8)}', PRI: 30,`,
    "syslogtag 'consul[7]:', programname: 'consul', APP-NAME: 'consul', PROCID: '7', MSGID: '-',",
    "TIMESTAMP: 'Jan  5 10:00:00', STRUCTURED-DATA: '-',",
    `msg: ' ${line}'`,
    `escaped msg: ' ${line}'`,
    `inputname: imuxsock rawmsg: '<30>Jan  5 10:00:00 consul[7]: ${line}'`,
    "$!:",
    "",
  ]);
}
