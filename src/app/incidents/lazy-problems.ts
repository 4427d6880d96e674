/** Loads the components that show problems on first use, because their advice is a lot of text. */
import { lazyParts } from "../ui/lazy-part.tsx";

const part = lazyParts(() => import("./problems/index.ts"));

export const FirstCard = part((problems) => problems.FirstCard);
export const ProblemDetails = part((problems) => problems.ProblemDetails);
