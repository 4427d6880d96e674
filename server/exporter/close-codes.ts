/** The WebSocket close codes (RFC 6455) of our exporters. */

/** If it is sent with a reason, the stream has ended, and the viewer need not reconnect. */
export const NORMAL_CLOSURE = 1000;
/** The server shuts down. The viewer may reconnect. */
export const GOING_AWAY = 1001;
/** The viewer exceeded the limit on frames that it may send. */
export const POLICY_VIOLATION = 1008;
/** The viewer was too slow, or the relay lost its exporter. It may reconnect. */
export const TRY_AGAIN_LATER = 1013;
/** A frame was too long to pass on. */
export const TOO_BIG = 1009;
