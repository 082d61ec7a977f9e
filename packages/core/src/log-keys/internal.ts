/** `@attestry/core/internal/log-keys`: the histories of logs' keys, for our own packages. It promises nothing. */

export { isRehearsalOrigin } from "../note/rehearsal-origin.ts";
export { generationsOf } from "./key-history.ts";
export { derivePredecessorKeys } from "./predecessor-keys.ts";
