/**
 * Starts web workers. The server's content security policy requires their script URLs to come from
 * a Trusted Types policy that it names.
 */
interface ScriptPolicy {
  createScriptURL(url: string): string;
}
interface TrustedTypes {
  createPolicy(name: string, rules: ScriptPolicy): ScriptPolicy;
}

/**
 * Returns `script` as a trusted URL, by creating the Trusted Types policy `name`. Call it only once
 * for each name, because browsers refuse a second policy with the same name.
 */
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

/** Returns a function that starts `script` as a worker. `name` is its Trusted Types policy. */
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
