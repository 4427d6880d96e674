/** Points to pfsd's log where its exporter is absent or silent. */
import type { DoctorStep } from "./doctor-step.ts";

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
