/** The parts of the frame that a visitor of the front page does not need. They are loaded together, on demand. */

export { encryptTypedValues } from "./addresses/typed-values.ts";
export { extensions } from "./extensions.ts";
export { readPageAddress } from "./page-address.ts";
export { findPage, notFoundPage } from "./page-routes.ts";
export { HeaderNotices } from "./parts/header-notices.tsx";
export { SessionNotices } from "./sessions/session-notices.tsx";
export { restoreTabState } from "./sessions/session-watcher.ts";
export { UserMenu } from "./sessions/user-menu.tsx";
export { listStaffMenu } from "./staff-menu.ts";
