/** `@attestry/core/internal/judge`: what only our own packages need around `judgeContent`. It promises nothing. */
export { withFolder } from "./folder.ts";
export { contentOf, mayCarryMore } from "./read.ts";
