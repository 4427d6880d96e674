/** How long members and their reports take. A time that only one folder needs is defined there. */

/** Rounding may turn one timestamp of a source into two instants that differ this much. */
export const EXACT_MS = 0.01;

/** One source reports all that follows from one change within this time. */
export const REVISION_MS = 250;

/** What a member does or receives is usually reported within this time. */
export const IN_FLIGHT_MS = 500;

/** How much the travel times of two messages of one stream may differ. */
export const JITTER_MS = 1_000;

/**
 * Each member reports by itself, so the reports of one moment spread over this time, and a cause
 * may be reported this long after its effect.
 */
export const LATE_REPORT_MS = 1_000;

/** The most that one member's exporter is expected to lag behind another's. */
export const SKEW_MS = 2_000;

/** Members notice a crash, a cut or a return one by one, and may disagree for this long. */
export const STAGGER_MS = 2_500;

/** No shorter pause of a stream is a gap, whatever the source's pace. */
export const SHORTEST_GAP_MS = 2_500;

/**
 * The longest that a running member needs to act on a change, such as a lost leader or a newer term:
 * pfsd's longest election timeout, plus a heartbeat.
 */
export const REACTION_MS = 7_000;

/** A leader's calls show within this time that a second one is only listed. */
export const FIRST_CALLS_MS = 5_000;

/** A stream that has sent regularly for this long is expected to go on, so its silence counts. */
export const STEADY_MS = 10_000;

/** The longest that a running member without a leader stays quiet between two elections. */
export const CANDIDATE_INTERVAL_MS = 15_000;
