/** Redacted copies of papers, and of files that were redacted elsewhere. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { encodeUtf8, parseProofFile } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { createRedactionClient, type PageChanges } from "@attestry/core/internal/redaction";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { readRedactionProgress } from "../../../core/src/client/read-redaction-progress.ts";
import { acceptLink } from "../../../notary/test-kit/access/staff.ts";
import { paper, secretArea } from "../../../registers/test-kit/counter.ts";
import { startDiscloser } from "../../test-kit/disclosure.ts";

const purpose = "discovery";
const area = { ...secretArea, reason: "a victim" };

test("redacted copies without ffmpeg", async (t) => {
  const server = await startDiscloser(t);
  const admin = { url: server.url, token: server.token };
  const vault = createVaultClient(admin);
  const store = async (content: Uint8Array, subject: string, type = "application/pdf"): Promise<string> =>
    (await server.store(content, { subject, type })).id;
  const read = async (id: string): Promise<Buffer> =>
    Buffer.concat(await Array.fromAsync(await vault.read(id, purpose)));
  const countPages = (id: string): Promise<number> => createRedactionClient(admin, id).countPages(purpose);
  const request = (id: string, body: object): Promise<Response> =>
    server.ask("POST", `/v1/objects/${id}/redactions`, { body: { purpose, ...body } });
  async function redact(id: string, pages: PageChanges): Promise<string> {
    const response = await request(id, { pages });
    assert.equal(response.status, 200);
    return readRedactionProgress(response.body ?? assert.fail(), {});
  }
  const proofOf = async (id: string) => parseProofFile(await read((await vault.object(id)).parts?.[0]?.id ?? ""));
  // Each has its secret on the first page and in its metadata.
  const report = await store(await paper("Report", "Jane Roe", 3), "report-1");
  const twin = await store(await paper("Report", "Quentin Zorn", 3), "report-2");

  await t.test("two papers that differ only in what is hidden give the same bytes", async () => {
    const turnedArea = {
      ...area,
      left: 1 - area.top - area.height,
      top: area.left,
      width: area.height,
      height: area.width,
    };
    const turned = [{ page: 1, turns: 1 }];
    const cases: readonly { changes: PageChanges; isSame: boolean }[] = [
      { changes: { areas: [area] }, isSame: true },
      { changes: { areas: [turnedArea], turned }, isSame: true },
      { changes: { areas: [], removed: [{ page: 1, reason: "a victim" }] }, isSame: true },
      { changes: { areas: [area], turned }, isSame: false },
    ];
    for (const { changes, isSame } of cases) {
      const [first, second] = [await read(await redact(report, changes)), await read(await redact(twin, changes))];
      assert.equal(first.equals(second), isSame, JSON.stringify(changes));
      assert.doesNotMatch(first.toString("latin1"), /\/Font|Roe\b/);
    }
  });

  await t.test("the statement has each reason with the original's pages", async () => {
    const areas = [{ ...area, page: 3 }, area, area, { ...area, page: 2, reason: "gone with its page" }];
    const copy = await redact(report, { areas, removed: [{ page: 2, reason: "medical" }] });
    const { statement, source } = await proofOf(copy);
    assert.deepEqual(statement.recipe?.edits, [
      { kind: "covered", reason: "a victim", pages: [1, 3] },
      { kind: "removed", reason: "medical", pages: [2] },
    ]);
    assert.equal(source?.proof.statement.subject, "report-1");
    assert.equal(await countPages(copy), 2);
    await assert.rejects(redact(copy, { areas: [area] }), { data: { problem: "redacted" } });
  });

  await t.test("a TIFF becomes a PDF", async () => {
    const tiff = readFileSync(new URL("../../../notary/test-kit/tiff/group4.tif", import.meta.url));
    const copy = await vault.object(await redact(await store(tiff, "scan-1", "image/tiff"), { areas: [area] }));
    assert.match(copy.subject, /^redacted-\w+\.pdf$/);
    assert.equal(copy.contentType, "application/pdf");
  });

  await t.test("a request that would hide less than it says is refused", async () => {
    const elsewhere = { file: twin, reason: "a victim" };
    for (const body of [
      {},
      { pages: { areas: [] } },
      { pages: { areas: [{ ...area, reason: " " }] } },
      { pages: { areas: [{ ...area, left: 0.9 }] } },
      { pages: { areas: [{ ...area, left: 1, width: 0.0005 }] } },
      { pages: { areas: [area] }, elsewhere },
      { pages: { areas: [area] }, recipe: { boxes: [], mutes: [] } },
      { elsewhere: { ...elsewhere, file: report } },
    ])
      assert.equal((await request(report, body)).status, 400, JSON.stringify(body));
    await assert.rejects(redact(report, { areas: [area, { ...area, page: 4 }] }), /no page 4/);
    const removed = [1, 2, 3].map((page) => ({ page, reason: "all" }));
    await assert.rejects(redact(report, { areas: [], removed }), /at least one page/);
    await assert.rejects(
      redact(await store(encodeUtf8("words"), "note"), { areas: [area] }),
      /neither a PDF nor a TIFF/,
    );
  });

  await t.test("a file that was redacted elsewhere is filed once, by somebody who may export both", async () => {
    const original = await store(encodeUtf8("Jane Roe said so."), "note-1", "text/plain");
    const file = await store(encodeUtf8("XXX said so."), "Jane Roe, edited", "text/plain");
    await vault.addCase(original, "A");
    const { fetch } = await acceptLink(
      server.url,
      (await createStaffClient(admin).invite("Lee", ["custodian:A"])).link,
    );
    const lee = createVaultClient({ url: server.url, fetch });
    const order = { file, reason: "a victim", purpose };
    await assert.rejects(lee.fileRedactedCopy(original, order), { code: "NOT_FOUND" });
    await assert.rejects(createRedactionClient({ url: server.url, fetch }, report).countPages(purpose), {
      code: "NOT_FOUND",
    });
    await vault.addCase(file, "A");
    const copyId = await lee.fileRedactedCopy(original, order);
    assert.equal(await lee.fileRedactedCopy(original, order), copyId);
    const copy = await lee.object(copyId);
    assert.equal(copy.source, original);
    assert.deepEqual(copy.cases, [{ number: "A", isOpen: true }]);
    assert.match(copy.subject, /^redacted-\w+\.txt$/);
    assert.equal(String(await read(copyId)), "XXX said so.");
    const { recipe } = (await proofOf(copyId)).statement;
    assert.match(recipe?.by ?? "", /^Lee/);
    assert.deepEqual(recipe?.edits, [{ kind: "elsewhere", reason: "a victim", pages: [] }]);
  });

  await t.test("the pages of an erased paper are not shown from memory", async () => {
    const showPage = () => server.ask("GET", `/v1/objects/${twin}/paper/1?purpose=review`);
    assert.equal((await showPage()).headers.get("content-type"), "image/png");
    await vault.erase(twin, "order 7", "expungement");
    assert.equal((await showPage()).status, 410);
  });
});
