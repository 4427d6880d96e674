/** Names the URL parameter that marks a relay. */

/**
 * The URL parameter that marks an address as a relay's. A viewer can't tell that from the frames
 * while the relay knows no cluster.
 */
export const RELAY_PARAMETER = "relay";
