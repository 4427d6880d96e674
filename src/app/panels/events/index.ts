export { EventsTab } from "./EventsTab.tsx";
export { feedViewOf } from "./feed-view.ts";
export { type FeedIndex, createFeedIndex } from "./feed-index.ts";
