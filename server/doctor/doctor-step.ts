/** The result of one step of `raftglass doctor`. */
export interface DoctorStep {
  readonly step:
    | "name"
    | "port"
    | "certificate"
    | "handshake"
    | "first frame"
    | "dialect"
    | "ping"
    | "second client"
    | "no origin";
  /** `noted`: Raftglass can handle it. `bad`: it can't. */
  readonly verdict: "good" | "noted" | "bad";
  /** A sentence. */
  readonly found: string;
  /** A sentence: what to do. */
  readonly advice?: string;
}

// Points to pfsd's log where its exporter is absent or silent.

const PFSD_LOG = "~/.pfs/filesystems/NAME/meta/logs/pfsd.log";

export function withLogAdvice(step: DoctorStep, host: string): DoctorStep {
  const command = `raftglass --follow ${targetOn(host)}`;
  const advice = `An unmodified pfsd has no exporter, but its log shows the elections: ${command}`;
  return { ...step, advice: step.advice === undefined ? advice : `${step.advice} ${advice}` };
}

/** Safe to paste into a shell: the host of a URL may hold `$`, `;` and quotes. */
function targetOn(host: string): string {
  if (/^[\da-f]*:[\da-f:.]+$/.test(host)) return `'[${host}]:${PFSD_LOG}'`;
  return `${/^\w[\w.-]*$/.test(host) ? host : "HOST"}:${PFSD_LOG}`;
}
