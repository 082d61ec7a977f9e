/**
 * The stories of `three-notaries.full.test.ts`. It runs each quick test of a feature that starts a notary, unless that
 * is left out here. Paths are relative to the repository. A case is named by the beginning of its name.
 */

/** Further stories, for the routes that no quick test of a feature reaches. */
export const furtherStories: Readonly<Record<string, "all" | readonly string[]>> = {
  "packages/notary/src/access/open-id.full.test.ts": ["a provider's user is on the staff"],
  "packages/notary/src/access/routes/session-routes.test.ts": ["only the data folder's token"],
  "packages/server/src/app/checks/watcher-checks.full.test.ts": ["devices are judged"],
  "packages/server/src/app/public-time-stamps.test.ts": ["an administrator's choice"],
  "packages/server/src/app/routes/introduction-routes.test.ts": "all",
  "packages/server/src/app/routes/next-request.release.test.ts": "all",
  "packages/server/src/app/routes/routes.full.test.ts": [
    "entries are found by hash",
    "SCRAPI: the key set",
    "tlog-tiles:",
    "only administrators enroll",
    "the OpenAPI document",
  ],
  "packages/server/src/features/api-clients/routes/store-routes.full.test.ts": "all",
  "packages/evidence/src/disclosure/disclosure.full.test.ts": [
    "a recipient needs the link",
    "a link that is handed over",
  ],
  "packages/evidence/src/redaction/redaction-routes.full.test.ts": ["a person's copy"],
  "extensions/feeds/src/server/next-request.full.test.ts": "all",
  "extensions/feeds/src/server/recorder-feed.full.test.ts": "all",
  "extensions/feeds/src/server/refusals.full.test.ts": ["what an ignored archive may hold"],
  "extensions/feeds/src/server/surroundings.release.test.ts": ["a sender's token that is revoked"],
  "extensions/feeds/src/server/vault/case-feed.release.test.ts": ["a camera vendor's nights"],
  "extensions/guard/src/server/guard-check.full.test.ts": "all",
  "packages/registers/src/alerts/alert-webhooks.full.test.ts": ["a follower is notified even if"],
  "packages/registers/src/applications/application-responses.full.test.ts": [
    "a required approver",
    "an application waits",
    "a court order freezes",
    "anybody who has an extract",
  ],
  "packages/registers/src/applications/compare-dates.full.test.ts": "all",
  "packages/registers/src/rules/removed-officials.full.test.ts": "all",
  "packages/registers/src/casework.full.test.ts": ["only a deed's parties"],
  "packages/registers/src/corrections/whole-import.full.test.ts": "all",
  "packages/registers/src/kinds/court/orders.full.test.ts": ["a court's orders"],
  "packages/registers/src/routes/next-request.full.test.ts": "all",
  "packages/registers/src/views/own-records.full.test.ts": "all",
  "packages/vault/src/routes/case-routes.full.test.ts": [
    "somebody who has only one case",
    "a device stores in the class",
  ],
  "packages/vault/src/routes/object-routes.full.test.ts": ["every route accepts its roles", "keys rotate while"],
  "packages/vault/src/routes/upload-routes.full.test.ts": ["content is sent in parts", "a cancelled upload"],
  "packages/notary/src/notary/routes/search-routes.full.test.ts": "all",
};

const opensSqlite = "It opens the notary's SQLite file.";
const copiesFolder = "It takes a copy of the data folder for a copy of the whole office.";

/** The files that cannot run with three notaries, each with its reason. */
export const leftOutFiles: Readonly<Record<string, string>> = {
  "packages/evidence/src/disclosure/package/missing-confirmations.test.ts":
    "It stops the partner from within the first notary, while another may make the package.",
  "packages/registers/src/rules/ledger-connection.test.ts":
    "It counts the deployed contracts, and notaries that deploy at the same moment leave unused ones.",
  "packages/registers/src/views/find-neighbours.test.ts": opensSqlite,
  "extensions/feeds/src/server/tampering.test.ts": opensSqlite,
  "extensions/feeds/src/server/refusals.test.ts": opensSqlite,
  "extensions/feeds/src/server/files-and-flags.test.ts": opensSqlite,
  "extensions/feeds/src/server/promises.test.ts": "It moves the clock of its own process.",
  "extensions/feeds/src/server/imported-records.test.ts":
    "It deletes a cache that only the notary which took the night has.",
  "packages/server/src/features/staff/ended-passkey-doors.test.ts": opensSqlite,
  "packages/server/src/features/staff/recovery-restore.test.ts": "It restores a backup into a data folder.",
};

/** The cases that cannot run with three notaries, each with its reason. */
export const leftOutCases: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "packages/evidence/src/disclosure/disclosure.full.test.ts": {
    "guessing is limited for the link":
      "Each notary counts the first two wrong guesses by itself, and stores only further ones.",
  },
  "extensions/feeds/src/server/vault/case-feed.release.test.ts": {
    "a repeated night changes nothing": "It deletes a cache that only the notary which took the night has.",
  },
  "packages/server/src/features/pairing/pairing.test.ts": { "pairing again never ends": copiesFolder },
  "packages/registers/src/applications/overtaken.test.ts": { "the audit finds nothing": opensSqlite },
  "packages/registers/src/corrections/file-correction.test.ts": { "the audit finds nothing": opensSqlite },
  "packages/registers/src/corrections/whole-import.full.test.ts": { "the audit finds nothing": opensSqlite },
  "packages/registers/src/applications/application-actions.test.ts": {
    "a name supplied with an application": opensSqlite,
  },
  "packages/registers/src/routes/counter-routes.test.ts": {
    "the public's copy is made on a thread": "It compares the threads of one notary.",
  },
  "packages/registers/src/store/state/pending-index.test.ts": {
    "an edited application": opensSqlite,
    "news that was planted": opensSqlite,
    "an application whose news was deleted": opensSqlite,
  },
  "packages/server/src/features/staff/kept-tokens.test.ts": {
    "does not save the tokens that it made": "It makes a write fail in the first notary, while another may answer.",
  },
  "packages/server/src/features/staff/official-session.test.ts": { "a session's row that is edited": opensSqlite },
  "packages/vault/src/repeated-commit.test.ts": {
    "a repeated commit does not vouch": "It deletes an object from the data folder, where three notaries keep none.",
  },
};
