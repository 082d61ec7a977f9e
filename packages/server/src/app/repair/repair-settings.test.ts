import assert from "node:assert/strict";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeBase64Url, encodeCoseKey } from "@attestry/core";
import { loadNotaryIssuer } from "../../../../notary/src/access/notary-issuer.ts";
import { createNotary } from "../../../../notary/src/notary/create-notary.ts";
import { createStorage } from "../../../../platform/src/db/storage.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { createIssuer, now, postJson, startTestServer } from "../../../test-kit/notary.ts";
import { edit } from "../../../test-kit/tampering.ts";
import { auditData } from "../audit/audit-data.ts";
import { repairSettings } from "./repair-settings.ts";

test("repair derives tokens and issuers again and removes planted rows, so that the audit passes", async (t) => {
  const server = await startTestServer(t);
  const { data, token } = server;
  const key = encodeBase64Url(encodeCoseKey(createIssuer().signer.publicKey));
  assert.ok((await server.fetch("/v1/tokens", postJson({ name: "camera", roles: ["device"] }, token))).ok);
  assert.ok((await server.fetch("/v1/issuers", postJson({ key, issuer: "clerk" }, token))).ok);
  await server.close();
  edit(
    join(data, "access.db"),
    `UPDATE credentials SET roles = 'administrator'; UPDATE actions SET entry_index = 0;
     INSERT INTO invitations VALUES ('1', 'cam', 'ana', 'local', 1, NULL)`,
  );
  edit(
    join(data, "issuers.db"),
    `UPDATE issuers SET issuer = 'judge' WHERE issuer = 'clerk';
     INSERT INTO issuers VALUES (99, 'AAAA', 'root', 'fraud', x'00', 1, NULL, NULL, NULL)`,
  );
  const folder = dataFolder(data);
  const notary = await createNotary({ data });
  t.after(() => notary.close());
  const issuer = await loadNotaryIssuer({ notary, path: folder.custodyKey, now });
  const evidence: string[] = [];
  const saveEvidence = (table: string) => void evidence.push(table);
  const parts = { storage: createStorage(folder), issuer, origin: notary.origin, saveEvidence };
  assert.deepEqual((await repairSettings(parts)).needsBackup, []);
  assert.deepEqual(evidence, ["actions", "credentials", "invitations", "issuers", "issuers"]);
  assert.deepEqual(await repairSettings(parts), { mended: [], needsBackup: [] });
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);

  // A damaged mark proves nothing, and is reported. One that cannot be read may be whole, so nothing is decided.
  writeFileSync(folder.mark, "damaged\n");
  assert.deepEqual(await repairSettings(parts), { mended: [], needsBackup: [] });
  const findings = await Array.fromAsync(auditData({ data }));
  assert.ok(findings.some(({ record, problem }) => record === "mark" && problem === "changed"));
  rmSync(folder.mark);
  mkdirSync(folder.mark);
  await assert.rejects(repairSettings(parts), { code: "UNAVAILABLE_STORAGE" });
});
