/** `@attestry/core/monitor`: follows a log from outside, and checks that it behaves correctly. */

export { type MonitorOptions, type MonitorPass, monitorLog } from "./monitor-log.ts";
export type { MonitorMap } from "./monitor-map.ts";
export type { MonitorState, Observations, WatchedEntry } from "./monitor-types.ts";
