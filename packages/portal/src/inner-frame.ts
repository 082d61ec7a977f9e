/** The parts of the frame that a visitor of the front page does not need. They are loaded together, on demand. */
export { findPage, notFoundPage } from "./page-routes.ts";
export { SessionNotices } from "./sessions/session-notices.tsx";
export { restoreDrafts, signOut } from "./sessions/session-watcher.ts";
