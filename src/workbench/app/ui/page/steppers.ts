/** The parts of the page that have steps, so that an embedding page can step without a key. */

export type Direction = "goOn" | "goBack";

/** Takes a step, and returns whether there was one. Undefined if this part doesn't step now. */
type Stepper = (direction: Direction) => boolean | undefined;

export const steppers = new Set<Stepper>();

/** These are told when a key asks for a step before the first or after the last. */
export const beyondListeners = new Set<(direction: Direction) => void>();
