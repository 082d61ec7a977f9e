/** `@attestry/core/monitor`: follows a log from outside, and checks that it behaves correctly. */

export { type MonitorOptions, type MonitorPass, monitorLog } from "./monitor-log.ts";
export { createMonitorMap, type MonitorMap } from "./monitor-map.ts";
export type {
  CheckedAnchor,
  MonitorFinding,
  MonitorState,
  Observations,
  WatchedEntry,
  WatchedIssuer,
} from "./monitor-types.ts";
