/** The exceptions of `growth.full.test.ts`. A name may end with the query parameter that it concerns. */

/** Their purpose is to list, count or check a whole collection. */
export const listsEverything: readonly string[] = [
  "GET /v1/tokens",
  "GET /v1/devices",
  "GET /v1/staff",
  "GET /v1/checks",
  "GET /v1/checklist",
  "GET /v1/vault/keys",
  "POST /v1/vault/sweep",
  "POST /v1/export",
  "GET /v1/registers/{register}/export",
  // It lists one day, and the test records everything on one day.
  "GET /v1/registers/{register}/day-book",
];

/** They stop at a fixed number of items, which the test's smaller size does not reach. */
export const boundedReads: readonly string[] = [
  // One page.
  "GET /v1/cases",
  "GET /v1/registers/{register}/applications",
  // One page; `news-queries.test.ts` counts its query.
  "GET /v1/registers/{register}/news",
  "GET /v1/registers/{register}/feed.atom",
  // It gives up after 1,000 cases that do not match, and returns a cursor.
  "GET /v1/cases?text",
  // It gives up after 2,000 objects that do not match, and returns a cursor.
  "GET /v1/objects?text",
  // It looks whether the register has enough steps to store its search index.
  "POST /v1/registers/{register}/records/{number}/shielding",
];

/** The test must not call them. */
export const notCalled: readonly string[] = [
  // They work through all data, also in the background.
  "POST /v1/audit",
  "POST /v1/vault/keys/rotate",
  // It needs an audit that has finished.
  "POST /v1/audit/report",
  // They would destroy what other requests aim at.
  "POST /v1/objects/{ref}/disposal",
  "POST /v1/objects/{ref}/erase",
  "POST /v1/registers/{register}/records/{number}/erasures",
  // They would make the notary call another server.
  "POST /v1/checklist/time-stamps",
  "POST /v1/pairings",
  "POST /v1/registers/{register}/follows",
  "POST /v1/webhook",
  "POST /v1/witness-keys",
];

/** The notary refuses the requests that the test can make, so their work is not measured. */
export const notReached: readonly string[] = [
  // The office has no feed, backup, restore, guard, partner, witness or single sign-on.
  "DELETE /v1/feeds/{feed}",
  "GET /auth/{provider}/callback",
  "GET /auth/{provider}/login",
  "GET /v1/feeds/{feed}",
  "GET /v1/feeds/{feed}/alarms",
  "GET /v1/feeds/{feed}/nights",
  "GET /v1/feeds/{feed}/nights/{id}",
  "GET /v1/feeds/{feed}/settings",
  "GET /witness",
  "GET /witness/",
  "GET /witness/{hash}/checkpoint",
  "POST /v1/backups",
  "POST /v1/backups/trial",
  "POST /v1/feeds/{feed}/alarms/{id}/decision",
  "POST /v1/feeds/{feed}/approval",
  "POST /v1/feeds/{feed}/exports",
  "POST /v1/feeds/{feed}/nights",
  "POST /v1/guards/acknowledgements",
  "POST /v1/guards/reports",
  "POST /v1/pairings/{id}/confirm",
  "POST /v1/pairings/{id}/end",
  "POST /v1/pairings/{id}/withdraw",
  "POST /v1/restore/numbers",
  "POST /witness/add-checkpoint",
  "POST /witness/key-changes",
  "POST /witness/pairings/{id}/end",
  "POST /witness/pairings/{id}/offer",
  "PUT /v1/feeds/{feed}",
  // They need a passkey's signature, a pass, or the secret of a link.
  "GET /auth/local",
  "GET /receive/{id}/contents",
  "GET /receive/{id}/package.zip",
  "GET /v1/registers/{register}/applications/{application}/documents/{sha256}",
  "GET /v1/registers/{register}/mail-alerts",
  "GET /v1/registers/{register}/orders/{number}",
  "GET /wallet/status/{list}",
  "POST /auth/acceptance",
  "POST /auth/invitation",
  "POST /auth/passkey",
  "POST /receive/{id}/challenge",
  "POST /receive/{id}/code",
  "POST /receive/{id}/link",
  "POST /receive/{id}/passkey",
  "POST /receive/{id}/receipt",
  "POST /receive/{id}/session",
  "POST /v1/mail-alerts/end",
  "POST /v1/recoveries/statements",
  "POST /v1/registers/{register}/applications/{application}/documents",
  "POST /v1/registers/{register}/applications/{application}/objections",
  "POST /v1/registers/{register}/applications/{application}/objections/{party}/dismissal",
  "POST /v1/registers/{register}/applications/{application}/refusal",
  "POST /v1/registers/{register}/applications/{application}/requests",
  "POST /v1/registers/{register}/applications/{application}/withdrawal",
  "POST /v1/registers/{register}/follows/{follow}/end",
  "POST /v1/registers/{register}/orders",
  "POST /v1/registers/{register}/orders/{number}/withdrawal",
  "POST /v1/registers/{register}/records/{number}/own-extract",
  "POST /v1/registers/{register}/records/{number}/wallet-offer",
  "POST /v1/registers/{register}/rules/proposals/{proposal}/approvals",
  "POST /v1/staff/appointments",
  "POST /wallet/credential",
  "POST /wallet/token",
  // They need a program's token, and a webhook.
  "GET /v1/webhook",
  "POST /v1/webhook/end",
  // They need an exhibit or a record of another kind.
  "GET /v1/objects/{ref}/instrument",
  "GET /v1/objects/{ref}/pages/{page}",
  "GET /v1/objects/{ref}/paper",
  "GET /v1/objects/{ref}/paper/{page}",
  "GET /v1/objects/{ref}/working-copy/content",
  "GET /v1/objects/{ref}/working-copy/index",
  "POST /v1/objects/{ref}/redaction-job",
  "POST /v1/objects/{ref}/redactions",
  "POST /v1/registers/{register}/records/{number}/order-copy",
  // They name an item that the test does not aim at.
  "DELETE /v1/uploads/{id}",
  "GET /.well-known/scitt-keys/{kid}",
  "GET /assets/*",
  "GET /log/tile/{*}",
  "GET /log/tile/{level}/{index}",
  "GET /v1/extracts/{sha256}",
  "GET /v1/packages/{id}",
  "GET /v1/registers/{register}/scans/{scan}/pages/{page}",
  "GET /v1/uploads/{id}",
  "HEAD /v1/uploads/{id}",
  "POST /v1/devices/class",
  "POST /v1/disclosures/{id}/withdrawal",
  "POST /v1/issuers/{id}/revoke",
  "POST /v1/registers/{register}/offices/{office}",
  "POST /v1/sessions/{id}/end",
  "POST /v1/staff/{id}/leave",
  "POST /v1/staff/{id}/readmit",
  "POST /v1/staff/{id}/reset",
  "POST /v1/staff/{id}/roles",
  "POST /v1/tokens/{id}/take-over",
  "POST /v1/uploads/{id}/label",
  // They cannot be repeated.
  "POST /v1/objects/{ref}/redaction-draft",
  "POST /v1/objects/{ref}/release",
  // They need a document, a version or a key that their schema does not give.
  "POST /entries",
  "POST /log/checkpoint",
  "POST /v1/checklist/trust-file",
  "POST /v1/packages",
  "POST /v1/record-classes",
  "POST /v1/register-previews",
  "POST /v1/registers/{register}/counter-terms",
  "POST /v1/registers/{register}/offices",
  "POST /v1/registers/{register}/profile",
  "POST /v1/registers/{register}/records/{number}/fee-corrections",
  "POST /v1/registers/{register}/records/{number}/rescans",
  "POST /v1/registers/{register}/rules/proposals",
  "POST /v1/registers/{register}/rules/update",
  "PUT /v1/objects/{hash}",
];
