/** Starts scripts as workers, by Trusted Types policies that the server's security policy names. */
interface ScriptPolicy {
  createScriptURL(url: string): string;
}
interface TrustedTypes {
  createPolicy(name: string, rules: ScriptPolicy): ScriptPolicy;
}

/** Returns `script` as a trusted URL. Once for each `name`: browsers allow no second policy. */
export function trustScript(name: string, script: string): string {
  const createScriptURL = (url: string): string => {
    if (url !== script) throw new TypeError(`This is not the script of ${name}.`);
    return url;
  };
  const { trustedTypes } = globalThis as { trustedTypes?: TrustedTypes };
  return trustedTypes?.createPolicy(name, { createScriptURL }).createScriptURL(script) ?? script;
}

/** Called when the worker fails; the reason is in the browser's words. */
type WorkerErrorListener = (reason: string) => void;

/** `name` is the name of the Trusted Types policy. */
export function workerOpener(
  name: string,
  script: string,
): (onError: WorkerErrorListener) => Worker {
  let trusted: string | undefined;
  return (onError) => {
    trusted ??= trustScript(name, script);
    const worker = new Worker(trusted, { type: "module" });
    worker.addEventListener("error", ({ message }) => onError(message || "no script"));
    return worker;
  };
}
