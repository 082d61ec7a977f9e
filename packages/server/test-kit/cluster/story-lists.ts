/**
 * The stories of `three-notaries.full.test.ts`. It runs each quick test under `features/` that starts a notary, unless
 * that is left out here. Paths are relative to `src/`. A case is named by the beginning of its name.
 */

/** Further stories, for the routes that no quick test of a feature reaches. */
export const furtherStories: Readonly<Record<string, "all" | readonly string[]>> = {
  "access/open-id.full.test.ts": ["a provider's user is on the staff"],
  "access/routes/session-routes.test.ts": ["only the data folder's token"],
  "app/checks/watcher-checks.full.test.ts": ["devices are judged"],
  "app/public-time-stamps.test.ts": ["an administrator's choice"],
  "app/routes/introduction-routes.test.ts": "all",
  "app/routes/next-request.full.test.ts": "all",
  "app/routes/routes.full.test.ts": [
    "entries are found by hash",
    "SCRAPI: the key set",
    "tlog-tiles:",
    "only administrators enroll",
    "the OpenAPI document",
  ],
  "features/api-clients/routes/store-routes.full.test.ts": "all",
  "features/evidence/disclosure/disclosure.full.test.ts": ["a recipient needs the link", "a link that is handed over"],
  "features/evidence/redaction/redaction-routes.full.test.ts": ["a person's copy"],
  "features/feeds/next-request.full.test.ts": "all",
  "features/feeds/recorder-feed.full.test.ts": "all",
  "features/feeds/refusals.full.test.ts": ["what an ignored archive may hold"],
  "features/feeds/surroundings.full.test.ts": ["a sender's token that is revoked"],
  "features/feeds/vault/case-feed.full.test.ts": ["a camera vendor's nights"],
  "features/guards/guard-check.full.test.ts": "all",
  "features/registers/alerts/alert-webhooks.full.test.ts": ["a follower is notified even if"],
  "features/registers/applications/application-responses.full.test.ts": [
    "a required approver",
    "an application waits",
    "a court order freezes",
    "anybody who has an extract",
  ],
  "features/registers/applications/compare-dates.full.test.ts": "all",
  "features/registers/rules/removed-officials.full.test.ts": "all",
  "features/registers/casework.full.test.ts": ["only a deed's parties"],
  "features/registers/court/orders.full.test.ts": ["a court's orders"],
  "features/registers/routes/next-request.full.test.ts": "all",
  "features/registers/views/own-records.full.test.ts": "all",
  "features/vault/routes/case-routes.full.test.ts": ["somebody who has only one case", "a device stores in the class"],
  "features/vault/routes/object-routes.full.test.ts": ["every route accepts its roles", "keys rotate while"],
  "features/vault/routes/upload-routes.full.test.ts": ["content is sent in parts", "a cancelled upload"],
  "notary/routes/search-routes.full.test.ts": "all",
};

const opensSqlite = "It opens the notary's SQLite file.";
const copiesFolder = "It takes a copy of the data folder for a copy of the whole office.";

/** The files that cannot run with three notaries, each with its reason. */
export const leftOutFiles: Readonly<Record<string, string>> = {
  "features/evidence/disclosure/package/missing-confirmations.test.ts":
    "It stops the partner from within the first notary, while another may make the package.",
  "features/registers/rules/ledger-connection.test.ts":
    "It counts the deployed contracts, and notaries that deploy at the same moment leave unused ones.",
  "features/registers/views/find-neighbours.test.ts": opensSqlite,
  "features/feeds/tampering.test.ts": opensSqlite,
  "features/feeds/refusals.test.ts": opensSqlite,
  "features/feeds/imported-records.test.ts": "It deletes a cache that only the notary which took the night has.",
  "features/staff/ended-passkey-doors.test.ts": opensSqlite,
  "features/staff/recovery-restore.test.ts": "It restores a backup into a data folder.",
};

/** The cases that cannot run with three notaries, each with its reason. */
export const leftOutCases: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "features/evidence/disclosure/disclosure.full.test.ts": {
    "guessing is limited for the link":
      "Each notary counts the first two wrong guesses by itself, and stores only further ones.",
  },
  "features/feeds/vault/case-feed.full.test.ts": {
    "a repeated night changes nothing": "It deletes a cache that only the notary which took the night has.",
  },
  "features/pairing/pairing.test.ts": { "pairing again never ends": copiesFolder },
  "features/registers/applications/application-actions.test.ts": { "a name supplied with an application": opensSqlite },
  "features/registers/routes/counter-routes.test.ts": {
    "the public's copy is made on a thread": "It compares the threads of one notary.",
  },
  "features/registers/store/state/pending-index.test.ts": {
    "an edited application": opensSqlite,
    "news that was planted": opensSqlite,
    "an application whose news was deleted": opensSqlite,
  },
  "features/staff/kept-tokens.test.ts": {
    "does not save the tokens that it made": "It makes a write fail in the first notary, while another may answer.",
  },
  "features/staff/official-session.test.ts": { "a session's row that is edited": opensSqlite },
  "features/vault/repeated-commit.test.ts": {
    "a repeated commit does not vouch": "It deletes an object from the data folder, where three notaries keep none.",
  },
};
