/** `@attestry/core/monitor`: follows a log from outside, and checks that it behaves correctly. */
export { createMonitorMap, type MonitorMap } from "./map.ts";
export { type MonitorOptions, type MonitorPass, monitorLog } from "./monitor.ts";
export type { CheckedAnchor, MonitorFinding, MonitorState, Observed, WatchedEntry, WatchedIssuer } from "./result.ts";
