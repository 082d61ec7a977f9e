import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { encodeProofFile, leafHash, type ProofFile, parseStatement, sha256 } from "@attestry/core";
import { readMisreadSample } from "../../../core/test-kit/misread-sound.ts";
import { framesOf, signVideo, videoOf } from "../../../core/test-kit/video.ts";
import { access, inPieces, openTestVault } from "../../test-kit/sample-vault.ts";
import { auditVault } from "./audit-vault.ts";

const recording = readMisreadSample("recording");

async function start(t: TestContext) {
  const vault = await openTestVault(t);
  async function store(content: Uint8Array, subject: string, claims = {}, sourceId?: string) {
    const { id } = await vault.beginUpload({ who: access.who, size: content.length });
    await vault.appendToUpload(id, 0, inPieces(content));
    if (sourceId !== undefined) await vault.fileWithSource(id, sourceId, access);
    const signed = await vault.clerk.statement({ digest: sha256(content), subject, ...claims });
    await vault.commitUpload(id, signed, access);
    return { id, statement: parseStatement(signed) };
  }
  return {
    store,
    async storeWithProof(content: Uint8Array, subject: string, { statement, recording, frames }: ProofFile) {
      const stored = await store(content, subject, { recording: statement.recording, frames: statement.frames });
      const proof = encodeProofFile({ statement: stored.statement, evidence: {}, receipts: [], recording, frames });
      await store(proof, `${subject}.proof`);
    },
    /** The subjects that the audit lists. It must have no finding. */
    async listTouched(): Promise<string[]> {
      const { catalogue, objects, keys, issuer } = vault;
      const { done, value } = await auditVault({ catalogue, objects, keys, notaryState: issuer.notaryState }).next();
      assert.ok(done, JSON.stringify(value));
      return (value.misreadings ?? []).flatMap((sentence) => /\((.+)\) carr/.exec(sentence)?.[1] ?? []).sort();
    },
  };
}

test("the audit lists a recording whose frames an earlier version misread, and no other", async (t) => {
  const { storeWithProof, listTouched } = await start(t);
  const plain = videoOf(framesOf(2));
  await storeWithProof(recording.bytes, "signed-earlier.mov", recording.proof);
  await storeWithProof(recording.bytes, "signed-today.mov", await signVideo(recording.bytes));
  await storeWithProof(plain, "plain.mp4", await signVideo(plain));
  assert.deepEqual(await listTouched(), ["signed-earlier.mov"]);
});

test("the audit lists the redacted copies whose frames were copied by wrong tables", async (t) => {
  const { store, listTouched } = await start(t);
  const plain = videoOf(framesOf(2));
  const overlapping = Buffer.from(plain);
  overlapping.writeUInt32BE(40, overlapping.lastIndexOf("co64", overlapping.indexOf("mdat")) + 16);
  const muLawSource = await store(recording.bytes, "mu-law.mov");
  const overlappingSource = await store(overlapping, "overlapping.mp4");
  const storeCopy = (content: Uint8Array, subject: string, source: typeof muLawSource, isConverted?: true) => {
    const redaction = { source: leafHash(source.statement.entry), subject: source.statement.subject };
    return store(content, subject, { redaction, recipe: { boxes: [], mutes: [], isConverted } }, source.id);
  };
  await storeCopy(readMisreadSample("clip").bytes, "misread copy", muLawSource);
  await storeCopy(plain, "copy of today", muLawSource);
  await storeCopy(plain, "spliced copy", overlappingSource);
  await storeCopy(plain, "converted copy", overlappingSource, true);
  assert.deepEqual(await listTouched(), ["misread copy", "spliced copy"]);
});
