/** The CSS classes for the colours of terms. */
import type { ColorTerms } from "#viewer/core/picture/theme/index.ts";
import { useAppStore } from "./page/index.ts";

/** There are eight classes, so term 9 looks like term 1 unless `colorTerms` says otherwise. */
export function termClass(term: number, colorTerms?: ColorTerms): string {
  return `t${term === 0 ? 0 : (((colorTerms?.get(term) ?? term) - 1) % 8) + 1}`;
}

/** The colours that the terms of the open source have got. */
export function useColorTerms(): ColorTerms | undefined {
  return useAppStore(({ session }) => session?.colorTerms);
}
