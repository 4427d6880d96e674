/** Runs the page inside another one. */
import { readAddress, reportFailure } from "../browser/index.ts";
import { pageText } from "../ui/page.text.ts";
import type { EmbedDeps } from "./embed-listener.ts";
import { isFramedBySameOrigin } from "./same-origin.ts";

/** Gives the page its embedded look at once, and then loads the code that takes requests. */
export async function embed(
  { store, actions, allowedOrigins }: EmbedDeps,
  page: Window = window,
): Promise<void> {
  const { theme, hasTime } = readAddress(page.location.href);
  const root = page.document.documentElement;
  root.classList.add("embedded");
  if (hasTime) root.classList.add("embedded-time");

  // Apply the URL's theme to this frame only, without changing the viewer's stored theme.
  if (theme === "dark" || theme === "light") store.getState().inheritTheme(theme);
  store.getState().setStageOnly(true);
  store.subscribe(({ stageOnly }) => {
    if (!stageOnly) store.getState().setStageOnly(true);
  });
  if (page.parent === page) return;

  const isOwn = isFramedBySameOrigin(page);
  if (isOwn && store.getState().urlToConfirm !== undefined) actions.confirmUrl(true);

  try {
    const { listen } = await import("./embed-listener.ts");
    listen({ store, actions, allowedOrigins }, page, isOwn);
  } catch (error) {
    store.getState().showError(pageText.missingBecause(reportFailure(error)));
  }
}
