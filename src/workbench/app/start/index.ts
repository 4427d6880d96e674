export { LinkQuestion, LinkQuestionDialog } from "./LinkQuestion.tsx";
export { RecordingPicker, SourceForm } from "./SourceForm.tsx";
export { StartPage } from "./StartPage.tsx";
export { ClosedFiles } from "./ClosedFiles.tsx";
