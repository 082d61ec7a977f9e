import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { listServerSources } from "../../packages/server/test-kit/server-sources.ts";
import { findLostMembers } from "./lost-members.ts";

const root = join(import.meta.dirname, "../..");

const below = (path: string, names: readonly string[]): string[] => names.map((name) => `${path}.${name}`);

/** The members that a schema does not name, on purpose. */
const omittedMembers = {
  // The serializer drops these. Only the command and the notary's own messages use them.
  "checklist-routes.ts": below("reply.items", [
    "cure",
    "deadline",
    "deadlineDay",
    "failsStatusCheck",
    "freeMegabytes",
    "hasObjectLock",
    "message",
    "ownerId",
    "remedy",
  ]),
  "notice-routes.ts": ["reply.results.recipients.explanation"],
  // These are sent, since their schemas allow further members, which their types do not show.
  "vault-schemas.ts": below("reply", [
    "contentType",
    "recipient",
    "retainUntil",
    "segments",
    "sequence",
    "size",
    "statementIndex",
    "subject",
  ]),
  "verify-routes.ts": [
    ...below("reply.issuedBy", ["instrument", "namedBy", "origin"]),
    ...below("reply.registeredBy", ["instrument", "namedBy", "origin"]),
    ...below("reply.standing.changedInstruments", ["entryIndex", "kindLabel"]),
    ...below("reply.standing.laterInstruments", ["day", "isUnderReview", "kind", "kindLabel", "parties", "through"]),
    "reply.standing.order",
  ],
};

test("no member is lost between a route's schemas and its code", async (t) => {
  const sample = join(root, "packages/server/test-kit/http/mistyped-routes.ts");
  const sources = listServerSources()
    .map((path) => join(root, path))
    .filter((file) => /from "(fastify|@attestry\/core\/client)"|ReplyOf/.test(readFileSync(file, "utf8")));
  const lost = findLostMembers(join(root, "tsconfig.json"), [sample, ...sources]);

  await t.test("the sample's slips are found", () => {
    assert.deepEqual(lost.get(sample), ["reply.people.status", "reply.signer", "reply.standing", "request.body.days"]);
  });

  await t.test("the server's routes have none", () => {
    const found = [...lost].filter(([file, members]) => file !== sample && members.length > 0);
    assert.deepEqual(Object.fromEntries(found.map(([file, members]) => [basename(file), members])), omittedMembers);
  });
});
