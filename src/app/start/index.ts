export { LinkQuestion, LinkQuestionDialog } from "./LinkQuestion.tsx";
export { RecordingPicker } from "./RecordingPicker.tsx";
export { SourceForm } from "./SourceForm.tsx";
export { StartPage } from "./StartPage.tsx";
