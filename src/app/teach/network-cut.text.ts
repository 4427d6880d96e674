/** The words beside the line along which a network is cut, in all pictures. */
export const NETWORK_CUT = "network cut";
