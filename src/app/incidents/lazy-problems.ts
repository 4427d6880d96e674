/** The cards of diagnosed problems, loaded with the first one: their advice is much text. */
import { lazyParts } from "../ui/lazy-part.tsx";

const part = lazyParts(() => import("./problems/index.ts"));

export const FirstCard = part((problems) => problems.FirstCard);
export const ProblemDetails = part((problems) => problems.ProblemDetails);
