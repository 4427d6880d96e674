/** The page without a source: everything that can be opened, and an example of what it shows. */
import { useRef } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { shortcutOf } from "#viewer/app/input/key-table.ts";
import { PAGE_KEYS } from "../keys/keys.ts";
import { pageText } from "../ui/page.text.ts";
import { startText } from "./start.text.ts";
import { ErrorMessage } from "../ui/ErrorMessage.tsx";
import { usePassFocusOn } from "../ui/pass-focus-on.ts";
import { useAppStore, useActions } from "../ui/page/index.ts";
import { Button, Logo, IconButton } from "../ui/controls/index.ts";
import { SampleButtons } from "../slow-motion/index.ts";
import { LinkQuestion } from "./LinkQuestion.tsx";
import { SourceForm } from "./SourceForm.tsx";
import { ClusterPreview } from "./ClusterPreview.tsx";
import type { Theme } from "../store/index.ts";

/**
 * The `onOpened` callback has nothing to do: the main view replaces this page once a source is
 * open.
 */
const doNothing = (): void => {};

export function StartPage({ onHelp }: { onHelp: () => void }) {
  const urlToConfirm = useAppStore((state) => state.urlToConfirm);
  const start = useRef<HTMLDivElement>(null);
  usePassFocusOn(start);

  return (
    <div ref={start} className="start">
      <header className="start-head line">
        <h1 className="brand line">
          <Logo />
          {pageText.name}
        </h1>
        <Button
          className="button quiet"
          aria-keyshortcuts={shortcutOf(PAGE_KEYS, "openHelp")}
          onClick={onHelp}
        >
          {pageText.help}
        </Button>
        <ThemeButton />
      </header>
      <main className="start-main">
        <section className="start-intro">
          <h2>{startText.headline}</h2>
          <p className="muted">{startText.introduction}</p>
          <SampleButtons />
          <ClusterPreview />
        </section>
        <div className="start-choices">
          <ErrorMessage
            className="here"
            returnFocus={() => moveFocus(start.current?.querySelector("input"))}
          />
          {urlToConfirm === undefined ? (
            <SourceForm onOpened={doNothing} />
          ) : (
            <LinkQuestion url={urlToConfirm} />
          )}
        </div>
      </main>
    </div>
  );
}

const NEXT: Readonly<Record<Theme, Theme>> = { system: "light", light: "dark", dark: "system" };

/** A button that cycles through the themes: system, light, dark. */
function ThemeButton() {
  const theme = useAppStore((state) => state.theme);
  const actions = useActions();
  const next = NEXT[theme];

  return (
    <IconButton
      icon={theme}
      label={startText.changeTheme(theme, next)}
      onClick={() => actions.setTheme(next)}
    />
  );
}
