/**
 * Copies a text that is not ready yet. WebKit allows a copy only if it starts during the click, so
 * the clipboard is given a promise.
 */
import { copyText } from "../ui/copy-text.ts";

/** Returns whether the text was copied. If not, the clipboard is left unchanged. */
export async function copyLater(coming: Promise<string | undefined>): Promise<boolean> {
  const content = coming.then((text) => {
    if (text === undefined) throw new Error("There is nothing to copy.");
    return new Blob([text], { type: "text/plain" });
  });

  // Avoid an unhandled rejection: a browser that refuses the copy never awaits `content`.
  content.catch(() => undefined);
  try {
    await navigator.clipboard.write([new ClipboardItem({ "text/plain": content })]);
    return true;
  } catch {
    const text = await coming;
    return text !== undefined && copyText(text);
  }
}
