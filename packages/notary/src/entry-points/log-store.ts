/** Opening the log and its stores. */

export { lacksIssuers, openIssuerStore } from "../log/issuers/sql-issuer-store.ts";
export { type OpenLogOptions, openLog } from "../log/open-log.ts";
export { hasLog, openLogInDatabase, openLogStore } from "../log/store/open-log-store.ts";
