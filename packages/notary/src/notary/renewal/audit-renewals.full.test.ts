// Tampers in at least ten ways with each of the immutable database files: renewals, and a predecessor's heads.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { appendFileSync, copyFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { createNotaryClient } from "@attestry/core/client";
import { encodeSeal, parseSeal, type Seal } from "@attestry/core/renewal";
import { backUp } from "../../../../server/src/app/backup/backup.ts";
import { restore } from "../../../../server/src/app/backup/restore.ts";
import { startTestServer, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import * as ways from "../../../../server/test-kit/tampering.ts";
import { serveAnswers, testAuthority } from "../../../test-kit/tsa.ts";
import { renewLog } from "./renew-log.ts";
import { createSealer } from "./renewal-sealer.ts";
import { readRenewalBlock } from "./stored-renewals.ts";

const { deleted, edit, emptied, ofFile, pageOverwritten, testTamperings } = ways;

const sealOf = (path: string): Seal => parseSeal(readRenewalBlock(path, 0)[0]?.seal as Uint8Array);
const reseal = (path: string, change: Partial<Seal>): void =>
  edit(path, "UPDATE renewal SET seal = ?", encodeSeal({ ...sealOf(path), ...change }));
const firstOf = (path: string): string => join(dirname(path), "1.db");

const backdated = (path: string): void => reseal(path, { time: 1, timeStamps: [] });
const unsigned = (path: string): void => reseal(path, { signatures: [], timeStamps: [] });
const otherStamp = (path: string): void => reseal(path, { timeStamps: sealOf(firstOf(path)).timeStamps });
const replaceByFirst = (path: string): void => copyFileSync(firstOf(path), path);
const firstDeleted = (path: string): void => deleted(firstOf(path));
const firstDamaged = (path: string): void => edit(firstOf(path), "UPDATE blocks SET proofs = x'00'");

test("the audit names each kind of tampering in a renewal", async (t) => {
  const { url, data, notary, batch, issuer, close } = await startTestServer(t);
  await batch(await Promise.all(Array.from({ length: 33 }, () => issuer.statement())));
  const { authority, certificates } = await testAuthority();
  const authorities = [{ url: await serveAnswers(t, (one) => authority.respond(one)), roots: [certificates.root] }];
  const sealer = createSealer({ hash: "SHA-512", keys: [generateKeyPairSync("ml-dsa-87").privateKey], authorities });
  const options = { data, status: await createNotaryClient({ url }).status(), sealer, readProof: notary.proofFile };
  await renewLog(options);
  await renewLog(options);
  await close();
  const lastBlock = "DELETE FROM blocks WHERE number = 1; DELETE FROM paths WHERE number = 1";
  await testTamperings(t, data, {
    "renewals/2.db": [
      ["UPDATE blocks SET proofs = (SELECT proofs FROM blocks WHERE number = 0)", /2\.db is damaged at entry 32/],
      ["UPDATE blocks SET root = zeroblob(64)", /2\.db has a changed block at entry 0/],
      ["UPDATE paths SET path = x'80' WHERE number = 1", /2\.db is damaged at entry 32/],
      [`${lastBlock}; UPDATE renewal SET size = 32`, /2\.db lacks the entries from 32 on/],
      ["INSERT INTO blocks SELECT 9, root, proofs FROM blocks LIMIT 1", /2\.db does not have one path for each/],
      ["UPDATE renewal SET size = 40", /2\.db has 33 entries, and says 40/],
      ["DELETE FROM renewal", /2\.db has no seal/],
      [backdated, /2\.db has a seal that is not valid: .*signature/],
      [otherStamp, /2\.db has a seal that is not valid: .*other data/],
      [unsigned, /2\.db has a seal without any signature/],
      [replaceByFirst, /2\.db does not cover the one before it/],
      [firstDeleted, /1\.db is missing/],
      [firstDamaged, /1\.db is damaged at entry 0/],
      [pageOverwritten, /2\.db is damaged/],
      ...ofFile("2.db", "paths"),
    ],
  });
});

test("the audit names each kind of tampering in a successor's copy of its predecessor's heads", async (t) => {
  const { data, batch, issuer } = await startTestServer(t);
  for (let count = 0; count < 2; count++) await batch([await issuer.statement()]);
  const home = temporaryFolder(t);
  const options = { location: join(home, "backup"), data: join(home, "new") };
  await backUp({ ...options, data });
  assert.equal((await restore({ ...options, successor: "log.example/2" })).successor?.index, 2);
  const changes = [
    ...["UPDATE head SET time = 1", "UPDATE head SET root_hash = x'00'", "DELETE FROM head WHERE size = 1"],
    ...["UPDATE log SET origin = 'other'", "INSERT INTO cosigned VALUES (1, x'00')", "DROP TABLE cosigned"],
    ...[emptied, pageOverwritten, ways.cutShort],
  ];
  const extended = (path: string): void => appendFileSync(path, " ");
  await testTamperings(t, options.data, {
    "predecessors/1/heads.db": [
      ...changes.map((change): ways.Tampering => [change, /heads\.db is not the file that entry 2 /]),
      [deleted, /heads\.db is missing/],
    ],
    "predecessors/1/succession.json": [[extended, /succession\.json is not the file that entry 2 /]],
  });
});
