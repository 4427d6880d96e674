/** Looks into the browser's saved sessions, and puts samples there. */
import type { Page } from "@playwright/test";

/** The number of saved sessions or chunks. */
export function countSaved(page: Page, store: "sessions" | "chunks"): Promise<number> {
  return page.evaluate(
    (name) =>
      new Promise<number>((resolve) => {
        const open = indexedDB.open("raftglass");
        // Only the page may create the database.
        open.addEventListener("upgradeneeded", () => open.transaction?.abort());
        open.addEventListener("error", () => resolve(0));
        open.addEventListener("success", () => {
          const count = open.result.transaction(name).objectStore(name).count();
          count.addEventListener("success", () => resolve(count.result));
          open.result.close();
        });
      }),
    store,
  );
}

interface Sample {
  readonly bookmark: object;
  readonly sessions: readonly object[];
  /** `packed` is in Base64. */
  readonly chunks: readonly { readonly packed: string }[];
}

/** Stores a sample, given as JSON, before the page at `address` has ever been opened. */
export async function storeSaved(page: Page, address: string, json: string): Promise<void> {
  const blank = new URL("blank", address).href;
  await page.route(blank, (route) => route.fulfill({ contentType: "text/html", body: "" }));
  await page.goto(blank);
  await page.unroute(blank);

  await page.evaluate(async (text) => {
    const { bookmark, sessions, chunks } = JSON.parse(text) as Sample;
    sessionStorage.setItem("raftglass.bookmark", JSON.stringify(bookmark));
    const open = indexedDB.open("raftglass", 1);

    open.addEventListener("upgradeneeded", () => {
      const ofSessions = open.result.createObjectStore("sessions", { keyPath: "id" });
      const ofChunks = open.result.createObjectStore("chunks", { keyPath: ["id", "number"] });
      for (const session of sessions) ofSessions.put(session);
      for (const chunk of chunks) {
        const packed = Uint8Array.from(atob(chunk.packed), (letter) => letter.charCodeAt(0));
        ofChunks.put({ ...chunk, packed });
      }
    });

    await new Promise((resolve) => {
      open.addEventListener("success", resolve);
    });
  }, json);
}
