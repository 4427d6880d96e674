/** The oldest browsers in which the page works. The build writes its scripts and styles for them. */
export const OLDEST_BROWSERS = { chrome: 111, safari: 16.4 } as const;
