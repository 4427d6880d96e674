/**
 * Names the URL parameter that marks a relay. It has its own file, so that the page can use it
 * without loading the packet reader.
 */

/**
 * The URL parameter that marks an address as a relay's. A viewer can't tell that from the frames
 * while the relay knows no cluster.
 */
export const RELAY_PARAMETER = "relay";
