/** Stored files, with their cases, holds, record classes and redacted copies. */
import assert from "node:assert/strict";
import { encodeHex, sha256 } from "@attestry/core";
import { createFileClient, createNotaryClient, createVaultClient } from "@attestry/core/client";
import { createRedactionClient } from "@attestry/core/internal/redaction";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { secretArea } from "../../../../registers/test-kit/counter.ts";
import { randomContent, tus } from "../../http/vault.ts";
import { uncounted } from "../count-reads.ts";
import { type GrowingOffice, readSuccess, type Work } from "../growing-office.ts";

const purpose = "Review";

export async function prepareVaultWork(office: GrowingOffice): Promise<Work> {
  const { server, contact, vault, get, newNumber, storeExhibit } = office;
  const newExhibitId = async (): Promise<string> => (await uncounted(storeExhibit)).id;
  const storePaper = () => server.store(testPdf(`Report ${newNumber()}`), { type: "application/pdf" });
  const report = await storePaper();
  const redaction = createRedactionClient(contact, report.id);
  const program = { url: server.url, token: await server.tokenFor("Permits", "issuer") };
  const [files, uploads] = [createFileClient(program), createVaultClient(program)];
  async function hold(): Promise<string> {
    return (await vault.hold(await newExhibitId(), "Order 7", purpose)).id;
  }
  return {
    filling: {
      "store an exhibit in a case": async () => vault.addCase((await storeExhibit()).id, `26-${newNumber()}`),
      "hold an exhibit": hold,
      "add a record class": () => vault.setRecordClass({ name: `class-${newNumber()}`, retention: 60 }),
      "begin and label an upload": async () =>
        assert.ok(await vault.labelUpload(await vault.beginUpload({ size: 10 }), { file: { name: "half.mp4" } })),
    },
    others: {
      "release a hold": async () => vault.release(await uncounted(hold), "Order 7", purpose),
      async "hold a case"() {
        const number = `held-${newNumber()}`;
        await uncounted(async () => vault.addCase((await storeExhibit()).id, number));
        await vault.holdCase(number, "Order 7", purpose);
      },
      "approve a disposal": async () => vault.approveDisposal(await newExhibitId(), purpose),
      "erase an exhibit": async () => vault.erase(await newExhibitId(), "Order 8", purpose),
      "ask about earlier uploads": async () => vault.findEarlierUploads((await uncounted(storeExhibit)).hash),
      async "store a batch of small files"() {
        const content = randomContent(20);
        const statement = await server.statementOf(content, `exhibit ${newNumber()}`);
        const [entry] = await uncounted(() => createNotaryClient(contact).register([statement]));
        const entryIndex = entry !== undefined && "index" in entry ? entry.index : assert.fail();
        await vault.findEarlierUploadsBatch([encodeHex(sha256(content))]);
        const files = [{ content, entryIndex, file: { name: "scan.tif" } }];
        assert.ok(!((await vault.storeBatch({ files, purpose }))[0] instanceof Error));
      },
      async "look at an upload, and cancel it"() {
        const id = await uncounted(() => vault.beginUpload({ size: 10 }));
        await vault.upload(id);
        await readSuccess(await server.ask("GET", `/v1/uploads/${id}`, { headers: tus }));
        await vault.cancelUpload(id);
      },
      async "store a file without a key"() {
        const content = randomContent(20);
        const id = await vault.beginUpload({ size: content.length });
        await vault.append(id, 0, content);
        await vault.labelUpload(id, { file: { name: "scene.mp4" } });
        await vault.storeUpload(id, { sha256: encodeHex(sha256(content)) });
      },
      "notarize and store a file": () => files.notarize(randomContent(20), { subject: `permit ${newNumber()}` }),
      async "notarize an upload"() {
        const content = randomContent(20);
        const id = await uploads.beginUpload({ size: content.length });
        await uploads.append(id, 0, content);
        await files.notarizeUpload(id, { sha256: encodeHex(sha256(content)) });
      },
      async "download a program's file"() {
        const { entry } = await uncounted(() => files.notarize(randomContent(20)));
        await Array.fromAsync((await files.download(entry)).content);
      },
      async "view a stored paper"() {
        await redaction.countPages(purpose);
        await get(`/v1/objects/${report.id}/paper/1?purpose=${purpose}`);
      },
      "save a redaction's draft": async () =>
        redaction.saveDraft({ revision: (await redaction.readDraft()).revision, text: "{}" }),
      async "redact a paper"() {
        const client = createRedactionClient(contact, (await uncounted(storePaper)).id);
        let job = await client.startJob({ pages: { areas: [{ ...secretArea, reason: "A victim" }] } }, purpose);
        while (job.state === "running") job = await uncounted(client.readJob);
        assert.equal(job.state, "done");
      },
      async "file a copy that was redacted elsewhere"() {
        const order = { file: await newExhibitId(), reason: "A victim", purpose };
        await vault.fileRedactedCopy(await newExhibitId(), order);
      },
    },
  };
}
