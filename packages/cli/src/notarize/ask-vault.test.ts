import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError, type ErrorCode, parseProofFile } from "@attestry/core";
import { createIssuer } from "../../../server/test-kit/notary.ts";
import { askAboutFile } from "./ask-vault.ts";

const proof = parseProofFile(await createIssuer().statement());
const entry = { server: "", path: "deed.txt", size: 1, mtime: "0", id: "a".repeat(26), stored: "00" };

function askAndGet(code: ErrorCode): Promise<string> {
  const clients = {
    notary: { find: () => assert.fail(), proofFile: () => assert.fail() },
    vault: { commit: () => Promise.reject(new AttestryError(code)) },
  };
  return askAboutFile(entry, proof, clients, { save: () => assert.fail() });
}

test("a notary that refuses the statement's key lacks the file", async () => {
  for (const code of ["POLICY_ISSUER_REVOKED", "POLICY_ISSUER_UNKNOWN", "VERIFY_CERTIFICATE"] as const)
    assert.equal(await askAndGet(code), "lost");
  assert.equal(await askAndGet("NOT_FOUND"), "lost");
  for (const code of ["POLICY_RATE", "POLICY_UNAUTHORISED", "UNAVAILABLE_SERVER"] as const)
    await assert.rejects(askAndGet(code), { code });
});
