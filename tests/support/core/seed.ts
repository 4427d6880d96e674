/** The seed of all tests that draw at random. */

export const DEFAULT_SEED = 20_260_101;

const given = Number(process.env["RAFTGLASS_SEED"] ?? "");

/** `RAFTGLASS_SEED` names another; a failure prints the one that it had. */
export const SEED: number = Number.isSafeInteger(given) && given !== 0 ? given : DEFAULT_SEED;
