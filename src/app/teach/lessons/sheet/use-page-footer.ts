/** Prints a text and the number of the page below each page, in browsers that can. */
import { useEffect } from "react";

export function usePageFooter(text: string): void {
  useEffect(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`@page {
      margin: 12mm 14mm 16mm;
      @bottom-left { content: ${JSON.stringify(text)}; font: 9pt sans-serif; color: #5d6470 }
      @bottom-right {
        content: counter(page) " of " counter(pages); font: 9pt sans-serif; color: #5d6470
      }
    }`);
    document.adoptedStyleSheets.push(sheet);
    return () => {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
    };
  }, [text]);
}
