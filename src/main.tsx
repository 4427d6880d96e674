/** The page's entry point. README.md in this folder follows a message from socket to screen. */
import { StrictMode, startTransition } from "react";
import { createRoot } from "react-dom/client";
import { reportFailure } from "./workbench/app/browser/index.ts";
import { mergeDoubleClicks } from "./viewer/app/input/double-click.ts";
import { App } from "./shell/App.tsx";
import { PageBoundary, PageFailure } from "./shell/PageBoundary.tsx";
import { startApp } from "./shell/start-app.ts";
import { surviveTranslation } from "./shell/survive-translation.ts";

const element = document.querySelector("#app") ?? document.body;
surviveTranslation(element);
mergeDoubleClicks();
const root = createRoot(element);

async function start(): Promise<void> {
  try {
    const { store, actions, graph } = await startApp();

    // As a transition, the first render comes in short tasks, and the socket can open between them.
    startTransition(() =>
      root.render(
        <StrictMode>
          <PageBoundary>
            <App store={store} actions={actions} graph={graph} now={() => Date.now()} />
          </PageBoundary>
        </StrictMode>,
      ),
    );
  } catch (error) {
    root.render(<PageFailure cause={reportFailure(error)} />);
  }
}

void start();
