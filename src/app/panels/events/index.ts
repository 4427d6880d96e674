export { EventsTab } from "./EventsTab.tsx";
export { createFeedIndex } from "./feed-index.ts";
