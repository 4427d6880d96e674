export { EventsTab } from "./EventsTab.tsx";
export { feedViewOf } from "./feed-view.ts";
export { createFeedIndex } from "./feed-index.ts";
