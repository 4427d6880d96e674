/** Opens a WebSocket from a page, as that page's own script would. */
import type { Page } from "@playwright/test";

/** What becomes of a WebSocket that the page opens: its first message, or "refused". */
export function firstMessage(page: Page, url: string): Promise<string> {
  return page.evaluate(
    (address) =>
      new Promise<string>((resolve) => {
        const socket = new WebSocket(address);
        socket.addEventListener("message", ({ data }) => resolve(String(data)));
        socket.addEventListener("close", () => resolve("refused"));
      }),
    url,
  );
}
