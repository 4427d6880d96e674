/**
 * Imitations of the browsers' translators, which need their makers' servers or models. Like the real
 * ones they leave out what is marked `translate="no"`, and go on with whatever the page adds. Their
 * foreign language is English in capitals.
 */
import type { Page } from "@playwright/test";

/**
 * A browser's translator has a script world of its own and answers later. One that is a script of the
 * page shares its prototypes, and here answers at once, between any two renderings.
 * Chrome and the script replace text nodes by `<font>` elements, Safari replaces them by new text
 * nodes, and Firefox rewrites them.
 */
export type Translator = "Chrome" | "Safari" | "Firefox" | "script";

/** What the imitation needs to know of React's tree, which is the truth about the page's text. */
interface Fiber {
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
  readonly type: unknown;
  readonly memoizedProps: string | { readonly children?: unknown } | null;
  readonly stateNode: { readonly current: Fiber };
}

declare const window: { wrongTexts: Set<string> };

/** Runs in the page, before its own scripts. */
function imitate(translator: Translator): void {
  // Typed as any tag, since the DOM's types call this one deprecated.
  const FONT: string = "font";
  const translations = new WeakMap<Text, string>();

  const isWanted = (text: Text): boolean =>
    text.parentElement?.translate === true &&
    text.parentElement.closest("font, script, style, textarea, svg, head") === null &&
    text.data.trim() !== "" &&
    translations.get(text) !== text.data;

  const createFont = (words: string): Element => {
    const outer = document.createElement(FONT);
    const inner = document.createElement(FONT);
    inner.textContent = words.toUpperCase();
    outer.append(inner);
    return outer;
  };

  const rewrite = (text: Text): Text => {
    text.data = text.data.toUpperCase();
    translations.set(text, text.data);
    return text;
  };

  const createTranslation = (words: string): Node =>
    translator === "Safari" ? rewrite(new Text(words)) : createFont(words);

  const replace = (text: Text): void => {
    if (translator === "script") {
      text.parentNode?.insertBefore(createFont(text.data), text);
      text.parentNode?.removeChild(text);
      return;
    }

    // Neighbouring text nodes are one phrase, so no element stands for just one of them.
    while (text.nextSibling instanceof Text) {
      text.appendData(text.nextSibling.data);
      text.nextSibling.remove();
    }

    if (translator === "Firefox") {
      rewrite(text);
      return;
    }

    const parent = text.parentElement;
    if (parent?.matches("p > :is(b, strong)") === true && parent.childNodes.length === 1) {
      // To change the order of words, the translator makes copies of inline elements.
      const copy = parent.cloneNode();
      copy.appendChild(createTranslation(text.data));
      parent.replaceWith(copy);
      return;
    }

    text.replaceWith(createTranslation(text.data));
  };

  const translateAll = (): void => {
    const walker = document.createTreeWalker(document, NodeFilter.SHOW_TEXT);
    const texts: Text[] = [];
    while (walker.nextNode()) texts.push(walker.currentNode as Text);
    for (const text of texts) if (isWanted(text)) replace(text);
    observer.takeRecords();
  };

  const observer = new MutationObserver(() => {
    if (translator === "script") {
      translateAll();
    } else {
      requestAnimationFrame(translateAll);
    }
  });

  observer.observe(document, { subtree: true, childList: true, characterData: true });
}

/** Runs in the page: at every frame, compares the text that it shows with what React rendered. */
function compareWithReact(): void {
  const CONTEXT = 40;
  const VERBATIM = ":is(.name, .server-name, bdi.mono, code, kbd, samp, pre):has(font)";

  const textOf = (fiber: Fiber): string => {
    const { type, memoizedProps: props } = fiber;
    if (typeof props === "string") return props;
    if (type === "textarea") return "";
    const only = typeof type === "string" ? props?.children : undefined;
    if (typeof only === "string" || typeof only === "number") return String(only);
    let text = "";
    for (let child = fiber.child; child !== null; child = child.sibling) text += textOf(child);
    return text;
  };

  const compare = (): void => {
    requestAnimationFrame(compare);
    const app = document.querySelector("#app");
    const root = Object.entries(app ?? {}).find(([key]) => key.startsWith("__reactContainer"));
    if (app === null || root === undefined) return;

    for (const { outerHTML } of app.querySelectorAll(VERBATIM)) window.wrongTexts.add(outerHTML);
    const truth = textOf((root[1] as Fiber).stateNode.current).toUpperCase();
    const shown = app.textContent.toUpperCase();
    if (truth === "" || shown === truth) return;

    let same = 0;
    while (shown[same] === truth[same]) same += 1;
    const excerpt = (text: string) => text.slice(Math.max(0, same - CONTEXT), same + CONTEXT);
    window.wrongTexts.add(`"${excerpt(shown)}" instead of "${excerpt(truth)}"`);
  };

  window.wrongTexts = new Set();
  compare();
}

/** Translates every document that the page loads from now on. */
export async function translate(page: Page, translator: Translator): Promise<void> {
  await page.addInitScript(compareWithReact);
  const session = await page.context().newCDPSession(page);
  await session.send("Page.enable");
  await session.send("Page.addScriptToEvaluateOnNewDocument", {
    source: `(${String(imitate)})(${JSON.stringify(translator)})`,
    ...(translator !== "script" && { worldName: "translator" }),
  });
}

/** Where any frame so far has shown stale text, or translated a name or a command. */
export function wrongTexts(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => [...window.wrongTexts]);
}
