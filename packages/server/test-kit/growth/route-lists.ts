/** The exceptions of `growth.release.test.ts`. A name is that of a task, or a route with the query parameter that it concerns. */

/** Their purpose is to list, count or check a whole collection. */
export const listsEverything: readonly string[] = [
  "GET /v1/tokens",
  "GET /v1/devices",
  "GET /v1/staff",
  "GET /v1/sessions",
  "GET /v1/checks",
  "GET /v1/checklist",
  // It answers with the checklist.
  "mark the trust file as published",
  "GET /v1/vault/keys",
  "POST /v1/vault/sweep",
  "POST /v1/export",
  "GET /v1/registers/{register}/export",
  // No index has the records of an import, so it reads the register page by page.
  "cancel a whole import",
  // It compares all pending applications, since each viewer sees other texts of them. Decided applications are not read.
  "search the pending applications",
  // It lists one day, and the test records everything on one day.
  "GET /v1/registers/{register}/day-book",
];

/**
 * New rules or officials can change the outcome of any pending application, so these tasks decide each one again. How
 * many are still pending depends on the tasks that ran before.
 */
export const decidesAllPending: readonly string[] = [
  "change the rules",
  "propose officials",
  "appoint a member of the staff",
];

/** No request may be made from their schemas. Tasks measure them. */
export const onlyByTasks: readonly string[] = [
  // They would destroy what other requests aim at.
  "DELETE /v1/feeds/{feed}",
  "POST /v1/objects/{ref}/disposal",
  "POST /v1/objects/{ref}/erase",
  "POST /v1/registers/{register}/records/{number}/erasures",
  "PUT /v1/feeds/{feed}",
  // They make the notary call another server, which must be one that the test has started.
  "POST /v1/pairings",
  "POST /v1/registers/{register}/follows",
  "POST /v1/webhook",
  "POST /v1/witness-keys",
];

/** The test does not call them. */
export const notMeasured: readonly string[] = [
  // Their purpose is to work through all data, which they do in the background.
  "POST /v1/audit",
  "POST /v1/backups",
  "POST /v1/backups/trial",
  "POST /v1/vault/keys/rotate",
  // It would make the notary call the public time stamp authorities.
  "POST /v1/checklist/time-stamps",
  // It is served only after a restore.
  "POST /v1/restore/numbers",
  // A partner calls it only after it has replaced the keys of its log.
  "POST /witness/key-changes",
  // They need ffmpeg.
  "GET /v1/objects/{ref}/working-copy/content",
  "GET /v1/objects/{ref}/working-copy/index",
  // It needs a template that is newer than the register's rules.
  "POST /v1/registers/{register}/rules/update",
];
