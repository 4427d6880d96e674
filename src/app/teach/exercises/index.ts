export { ExerciseBox } from "./ExerciseBox.tsx";
export { ExerciseList } from "./ExerciseList.tsx";
