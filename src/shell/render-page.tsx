/** Renders the page with React; loaded while the first picture is drawn. */
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import type { RunningApp } from "./create-app.ts";
import { App } from "./App.tsx";
import { surviveTranslation } from "./survive-translation.ts";
import { addStyles } from "../app/ui/lazy-styles.ts";
import css from "./late-style.css?inline";

addStyles(css, "first");

export function renderPage(
  root: Element,
  { store, actions }: RunningApp,
  mountStage: RunningApp["mountStage"],
): void {
  surviveTranslation(root);
  createRoot(root).render(
    <StrictMode>
      <App store={store} actions={actions} mountStage={mountStage} now={() => Date.now()} />
    </StrictMode>,
  );
}
