/** The page's entry point. README.md in this folder follows a message from socket to screen. */
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { App } from "./shell/App.tsx";
import { PageBoundary } from "./shell/PageBoundary.tsx";
import { startApp } from "./shell/start-app.ts";
import { surviveTranslation } from "./shell/survive-translation.ts";

const { store, actions, mountStage } = startApp();
const root = document.querySelector("#app") ?? document.body;

surviveTranslation(root);
createRoot(root).render(
  <StrictMode>
    <PageBoundary>
      <App store={store} actions={actions} mountStage={mountStage} now={() => Date.now()} />
    </PageBoundary>
  </StrictMode>,
);
