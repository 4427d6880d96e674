/** Nothing covers anything in the two fullest states; more/on-top.spec.ts has the others. */
import { testOnTop } from "./on-top.ts";

testOnTop("past", 5);
testOnTop("no leader", 5, "different");
