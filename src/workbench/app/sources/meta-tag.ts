/** Reads the `<meta>` tags through which the page's server passes settings to the page. */
export function readMetaTag(name: string): string | undefined {
  return document.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content;
}
