export { LastSession, LastSessionOffer, useCapture } from "./LastSession.tsx";
export { RecordButton } from "./RecordButton.tsx";
