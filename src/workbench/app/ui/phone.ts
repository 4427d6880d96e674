/** Which windows count as a phone's. */
import { useMediaQuery } from "./use-media-query.ts";

/** Whether the window is as narrow as a phone that is held upright. */
export function useIsUprightPhone(): boolean {
  return useMediaQuery("(max-width: 37.5rem)");
}

/** Whether the window is as small as a phone, held either way. */
export function useIsPhone(): boolean {
  const isUpright = useIsUprightPhone();
  return useMediaQuery("(max-width: 56.25rem) and (max-height: 30rem)") || isUpright;
}
