export { type ExporterState, Failover, type Handover, type LinkEvents } from "./failover.ts";
