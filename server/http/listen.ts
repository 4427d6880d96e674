/** Opens a port, or says in one sentence why it can't and what to do. */
import type { AddressInfo, Server } from "node:net";
import { type Result, assert, fail, ok } from "#viewer/core/base/index.ts";
import { hostInUrl } from "./address.ts";

export interface ListenOptions {
  readonly host: string;
  readonly port: number;
  /** The command-line option to suggest if the port can't be used, such as `--port`. */
  readonly portOption: string;
  /** The option that names the host, if that is not `--host`. */
  readonly hostOption?: string;
  /** A sentence with further advice for a port that is in use. */
  readonly hintIfTaken?: string;
  /** If the port is in use or reserved, any free one will do. */
  readonly mayMove?: boolean;
}

/**
 * Starts listening, and resolves with the actual port, which the system chooses if 0 was asked for.
 */
export function listen(server: Server, place: ListenOptions): Promise<Result<number, string>> {
  return new Promise((resolve) => {
    const failed = (error: NodeJS.ErrnoException): void => {
      server.off("listening", opened);
      // Windows answers EACCES for the ports that Hyper-V or WSL have reserved.
      const isUnavailable = error.code === "EADDRINUSE" || error.code === "EACCES";
      if (isUnavailable && place.mayMove === true) {
        resolve(listen(server, { ...place, port: 0, mayMove: false }));
      } else {
        resolve(fail(listenErrorText(error, place)));
      }
    };

    const opened = (): void => {
      server.off("error", failed);
      // Ignore later errors. They affect only single connections, as when no file handle is free.
      server.on("error", () => {});
      const address = server.address();
      assert(address !== null && typeof address === "object", "a listening server has an address");
      resolve(ok((address satisfies AddressInfo).port));
    };

    server.once("error", failed).once("listening", opened);
    server.listen({ host: place.host, port: place.port });
  });
}

function listenErrorText(
  error: NodeJS.ErrnoException,
  { host, port, portOption, hostOption = "--host", hintIfTaken }: ListenOptions,
): string {
  const where = `${hostInUrl(host)}:${port}`;
  if (error.code === "EADDRINUSE") {
    const hint = hintIfTaken === undefined ? "" : ` ${hintIfTaken}`;
    return (
      `Port ${port} on ${host} is taken. ` +
      `Stop that program or choose another port with ${portOption}.${hint}`
    );
  }

  if (error.code === "EACCES") {
    const advice =
      port > 1023
        ? "The system may have reserved it. Choose another port"
        : "Choose a port above 1023";
    return `This user may not open ${where}. ${advice} with ${portOption}.`;
  }

  if (error.code === "EADDRNOTAVAIL" || error.code === "ENOTFOUND" || error.code === "EAI_AGAIN") {
    return `This machine has no address ${host}. Choose one of its own with ${hostOption}.`;
  }

  return `${where} can't be opened: ${error.message}. Choose another port with ${portOption}.`;
}
