/** `@attestry/network/internal/trial`: runs other programs in the background, beside a trial's nodes. */
export { findPort, isPortFree } from "../free-ports.ts";
export { findRunningProcess, readLastProcess, startProcess, stopProcess } from "../node-process.ts";
export { checkDisk } from "../preflight-checks.ts";
