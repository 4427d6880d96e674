export { createNarrator } from "./narrate.ts";
