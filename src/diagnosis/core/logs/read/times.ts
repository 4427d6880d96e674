/** The durations that the rules for logs rely on. A system's habits may override them. */

/** A member logs the lines about one event within this time. */
export const ONE_EVENT_MS = 20;
/** Members that are in contact log the same event within this time. */
export const SAME_EVENT_MS = 250;
/** A shorter delay of heartbeats causes no election. */
export const LATE_HEARTBEAT_MS = 300;
/** A member that crashes again within this time is in a loop. */
export const LOOP_MS = 900_000;
/**
 * A clock jump is a step back of more than this. Smaller steps come from reordering or rounding.
 */
export const JUMP_MS = 2_000;
/** Each pfsd peer pings within this time: a minute, plus some seconds for each dead address. */
export const PING_ROUND_MS = 90_000;
/** The clocks of two hosts may differ by this much, and many logs give whole seconds only. */
export const CLOCK_ERROR_MS = 1_000;
/** A process that dies writes its last lines within this time. */
export const EXIT_MS = 2_000;
/** A member notices within this time that a peer has gone or has come back. */
export const NOTICE_MS = 10_000;
/** A member that has failed to connect or to be elected tries again within this time. */
export const RETRY_MS = 30_000;
/** A member repeats a complaint within this time, for as long as its cause lasts. */
export const REPEAT_MS = 60_000;
/** A problem counts as over when its error has not been repeated for this long. */
export const QUIET_MS = 300_000;
/** The lines about one step of Raft are at most this far apart, even on two aligned clocks. */
export const AT_ONCE_MS = 100;
/** Members that are in touch hear of a new leader, or drop spare connections, within this time. */
export const SETTLE_MS = 5_000;
/** An unchallenged leader is assumed to keep leading for this long after a log last supports it. */
export const UNWATCHED_MS = 120_000;
/** A process may log for this long before the line that announces its start. */
export const STARTING_MS = 2_000;
/**
 * Followers notice a lost leader within this time, even with the longest usual election timeout.
 */
export const NOTICED_MS = 15_000;

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
