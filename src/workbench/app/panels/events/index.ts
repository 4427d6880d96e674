export { type FeedIndex, createFeedIndex } from "./feed-index.ts";
export { LatestPane } from "./LatestPane.tsx";
export { MessageDialog } from "./MessageDialog.tsx";
export { MessagesButton } from "./MessagesButton.tsx";
export { useLatestPane } from "./use-latest-pane.ts";
