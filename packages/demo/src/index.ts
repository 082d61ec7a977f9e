/** `@attestry/demo`: an invented county on a real notary, and the tour that leads through it (docs/start/demo.md). */
export { type DemoOptions, type RunningDemo, startDemo } from "./demo.ts";
export type { CommandResult } from "./stage/tour-protocol.ts";
