export {
  type ConsistentCut,
  type Position,
  earliest,
  justBefore,
  latest,
  notBefore,
} from "./consistent-cut.ts";
export { isAway } from "./drawn-member.ts";
export { cutOfElectionStep, instantOfStep } from "./election-cut.ts";
export { type Slide, slideAt, withSentOnly } from "./slide.ts";
export { SlideSource } from "./slide-source.ts";
