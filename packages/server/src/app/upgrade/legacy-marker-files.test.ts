// The marks of released versions count until the first start, which writes them in today's form.
import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeBase64, encodeUtf8 } from "@attestry/core";
import { unpackReleased } from "../../../../files/test-kit/released.ts";
import { readNotaryMarker } from "../../../../notary/src/access/notary-marker.ts";
import { startWitness } from "../../../../notary/src/notary/witness/start-witness.ts";
import { readWitnessWatermark } from "../../../../notary/src/notary/witness/witness-watermark.ts";
import { dataFolder, witnessKeyFiles } from "../../../../platform/src/folder/data-folder.ts";
import { openOrCreateSigner } from "../../../../platform/src/keys/file-signer.ts";
import { readNotaryKeys } from "../../../../platform/src/keys/own-keys.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";

/** A line of text, and a seal in base64url. */
const sealedForm = /^.+\n[\w-]+\n$/;

test("a released notary.mark keeps its content, and no edit of it passes", async (t) => {
  const data = unpackReleased(3, temporaryFolder(t));
  const folder = dataFolder(data);
  const location = { path: folder.mark, keys: await readNotaryKeys(folder) };
  const before = (await readNotaryMarker(location)) ?? assert.fail();
  assert.ok(before.hasAllIssuers && before.issuers.size > 0);
  const file = readFileSync(folder.mark);
  for (const at of [0, 20, file.length - 1]) {
    writeFileSync(folder.mark, file.with(at, (file[at] ?? 0) ^ 1));
    await assert.rejects(readNotaryMarker(location), { code: "VERIFY_SIGNATURE" });
  }
  const otherPath = join(data, "witness.mark");
  writeFileSync(otherPath, file);
  await assert.rejects(readNotaryMarker({ ...location, path: otherPath }), { code: "VERIFY_SIGNATURE" });
  rmSync(otherPath);
  writeFileSync(folder.mark, file);
  await (await startTestServer(t, { data, publicUrl: "http://localhost:18738" })).close();
  assert.match(readFileSync(folder.mark, "utf8"), sealedForm);
  const after = (await readNotaryMarker(location)) ?? assert.fail();
  assert.ok(after.hasAllIssuers && [...before.issuers.keys()].every((id) => after.issuers.has(id)));
});

test("a released witness.mark still reveals an older database", async (t) => {
  const data = temporaryFolder(t);
  const options = { data, port: 0, logs: [] };
  await (await startWitness(options)).close();
  const signer = await openOrCreateSigner(join(dataFolder(data).keys, witnessKeyFiles.ed25519), { algorithm: "EdDSA" });
  async function mark(size: number, signedSize = size): Promise<void> {
    const textOf = (size: number): string => JSON.stringify([["log.example.gov/1", { size, keys: [""] }]]);
    const signature = await signer.sign(encodeUtf8(`attestry witness mark\n${textOf(signedSize)}`));
    writeFileSync(join(data, "witness.mark"), `${textOf(size)}\n${encodeBase64(signature)}\n`);
  }
  await mark(3);
  await assert.rejects(startWitness(options), /had cosigned size 3/);
  await mark(0, 3);
  await assert.rejects(startWitness(options), /not signed by the witness/);
  await mark(0);
  assert.deepEqual(await findingsOf({ data }), []);
  await (await startWitness(options)).close();
  assert.match(readFileSync(join(data, "witness.mark"), "utf8"), sealedForm);
  assert.equal((await readWitnessWatermark(data, signer.publicKey))?.size, 1);
});
