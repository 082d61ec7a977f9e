/** PAdES signatures and printed addresses. `npm run interop` also checks them with third-party validators. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { deflateSync } from "node:zlib";
import { checkSealable, isAttestryError, parsePemCertificates, sha256 } from "@attestry/core";
import { attachSignature, encodeCertificateContent, encodePem } from "@attestry/core/certificates";
import { checkRevocationList, parseRevocationList } from "@attestry/core/revocation";
import { checkTimeStamp, derContext, derElement, derSequence, parseCertificate } from "@attestry/core/timestamp";
import { pino } from "pino";
import { decodeStream } from "../../../../core/src/document/pdf/decode-stream.ts";
import { firstPage } from "../../../../core/src/document/pdf/pdf-pages.ts";
import { dictionaryOf, encodePdfValue, parsePdfValue } from "../../../../core/src/document/pdf/pdf-syntax.ts";
import { extension, issue, revocationList } from "../../../../core/test-kit/certificates.ts";
import { noOpenssl } from "../../../../core/test-kit/openssl.ts";
import { filledForm, testPdf } from "../../../../core/test-kit/pdf.ts";
import { positions } from "../../../../core/test-kit/runs.ts";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { createFileSigner } from "../../../../platform/src/keys/file-signer.ts";
import { createNotaryAuthority } from "../../../../platform/src/tsa/notary-authority.ts";
import { encodeEcdsaSignature } from "../../../../platform/src/tsa/signed-data.ts";
import {
  type AgencyCertificate,
  startCertificateAuthority,
} from "../../../../platform/test-kit/certificate-authority.ts";
import { upgradeAuthorityRoot } from "../../../../server/src/app/upgrade/tsa-root.ts";
import { createDeed, streamOf } from "../../../test-kit/hiding-places.ts";
import { checkedSigner, signaturesOf } from "../../../test-kit/pdf-signatures.ts";
import { day, now, testSigner } from "../../../test-kit/tsa.ts";
import {
  addToPdf,
  createInProcessStamper,
  createPdfSigner,
  hasAdditions,
  type PdfCertificate,
  type PdfSigner,
} from "./index.ts";
import { checkStatusResponse } from "./ocsp.ts";
import { createPdfEditor } from "./pdf/pdf-editor.ts";

const folder = temporaryFolder({ after });
const ca = await startCertificateAuthority({ after }, folder);
const openAuthority = (keys: string) =>
  createNotaryAuthority({ folder: keys, origin: "log.example", now, logger: pino({ level: "silent" }) });
const authority = openAuthority(folder);
const kinds = [testPdf("Deed"), testPdf("Deed", { isStream: true }), filledForm("A. Moreau")];
const address = "https://deeds.example.gov/search?subject=4711";

async function signerOf(
  agency: AgencyCertificate,
  more: Partial<PdfCertificate> = {},
  clock = now,
): Promise<PdfSigner> {
  const certificate = { key: await createFileSigner(agency.keyFile), certificates: agency.certificates, ...more };
  return createPdfSigner(certificate, createInProcessStamper(authority), clock);
}

/** How many certificates, revocation lists and OCSP answers the PDF carries. */
function validationData(pdf: Uint8Array): number[] {
  const editor = createPdfEditor(pdf);
  const { entries } = editor.getOrAddChild(editor.catalog, "/DSS");
  return ["/Certs", "/CRLs", "/OCSPs"].map((key) => [entries.get(key) ?? []].flat().length);
}

test("RSA and EC signatures get validation data and a time stamp of the whole PDF", { skip: noOpenssl }, async () => {
  const roots = parsePemCertificates(await authority.certificates()).slice(-1);
  for (const [kind, revocation, expected] of [
    ["RSA 2048", "list", [5, 3, 0]],
    ["P-256", "ocsp", [5, 2, 1]],
    ["P-384", "list", [5, 3, 0]],
  ] as const) {
    const signer = await signerOf(await ca.certify(kind, { kind, revocation }));
    for (const original of kinds) {
      const { pdf } = await addToPdf(original, { signer });
      assert.equal(Buffer.compare(pdf.subarray(0, original.length), original), 0);
      assert.equal(checkedSigner(pdf, ca.rootFile, folder), kind);
      const { signed, der, end } = signaturesOf(pdf)[1] ?? assert.fail();
      assert.equal(end, pdf.length);
      await checkTimeStamp({ token: der, roots, imprint: { algorithm: "SHA-256", digest: sha256(signed) } });
      assert.deepEqual(validationData(pdf), expected);
      checkSealable(pdf);
    }
  }
});

test("signing keeps the field and value of a filled-in form with a hybrid cross-reference table", async () => {
  const signer = await signerOf(await ca.certify("Deeds"));
  const editor = createPdfEditor((await addToPdf(filledForm("A. Moreau"), { signer, address })).pdf);
  const form = editor.getOrAddChild(editor.catalog, "/AcroForm");
  for (const list of [form.entries.get("/Fields"), firstPage(editor).entries.get("/Annots")]) {
    const fields = [list ?? []].flat().map((field) => editor.resolveNode(field).entries);
    assert.deepEqual(
      [fields[0]?.get("/V"), ...fields.map((field) => field.get("/FT"))],
      ["(A. Moreau)", "/Tx", "/Sig", "/Sig"],
    );
  }
  assert.equal(form.entries.get("/DA"), "(/F1 24 Tf 0 g)");
});

test("a revoked or expired certificate signs nothing", { skip: noOpenssl }, async () => {
  for (const revocation of ["list", "ocsp"] as const) {
    const agency = await ca.certify("Revoked", { revocation });
    ca.revoked.add(agency.serial);
    await assert.rejects(addToPdf(testPdf("x"), { signer: await signerOf(agency) }), /CN=Revoked.* is revoked/);
  }
  const expired = await signerOf(await ca.certify("Expired", { notAfter: now() - 60 }));
  await assert.rejects(addToPdf(testPdf("x"), { signer: expired }), /had expired/);
});

test("only current, genuine revocation data about this certificate counts", { skip: noOpenssl }, async (t) => {
  t.after(() => (ca.answer = undefined));
  const [listed, asked, other] = [
    await ca.certify("Listed"),
    await ca.certify("Asked", { revocation: "ocsp" }),
    await ca.certify("Other", { revocation: "ocsp" }),
  ];
  const answerFor = async (agency: AgencyCertificate): Promise<Buffer> => {
    const { pdf } = await addToPdf(testPdf("x"), { signer: await signerOf(agency) });
    const bytes = Buffer.from(pdf);
    const start = bytes.indexOf(Buffer.from("0a0100a082", "hex")) - 4; // a successful OCSPResponse
    return bytes.subarray(start, bytes.indexOf("\nendstream", start));
  };
  const [own, others] = [await answerFor(asked), await answerFor(other)];
  const rootList = await (await fetch(`${ca.url}/root.crl`)).bytes();
  const lists = [async () => rootList];
  const scopeOf = (name: string) => {
    const point = derContext(0, derContext(0, derElement(0x86, Buffer.from(`${ca.url}/${name}`))));
    return [extension("2.5.29.28", true, derSequence(point))];
  };
  const impostor = await issue({ subject: ca.issuing.subject, ca: {} });
  const forged = Buffer.from(own);
  forged[forged.indexOf(Buffer.from([0x18, 0x0f])) + 4] = 0x31; // a digit of producedAt
  for (const [agency, answer, problem] of [
    [listed, await revocationList(ca.issuing, [], now(), scopeOf("issuing.crl")), undefined],
    [listed, await revocationList(ca.issuing, [], now(), scopeOf("another.crl")), /is partial/],
    [listed, await revocationList(ca.issuing, [], now() - 2 * day), /was not valid/],
    [listed, await revocationList(impostor, [], now()), /signature of its revocation list/],
    [listed, Buffer.from("<html>"), /--pdf-crl/],
    [listed, new Uint8Array(), /status 503/],
    [asked, own, undefined],
    [asked, others, /about another certificate/],
    [asked, forged, /not signed by/],
  ] as const) {
    ca.answer = answer;
    const checking = (await signerOf(agency, { lists })).check();
    await (problem === undefined
      ? checking
      : assert.rejects(checking, { code: "UNAVAILABLE_SERVER", message: problem }));
  }
  const [leaf = ca.issuing.der] = asked.certificates;
  const late = checkStatusResponse(own, parseCertificate(leaf), parseCertificate(ca.issuing.der), now() + 2 * day);
  await assert.rejects(late, /not current/);
});

test("revocation data is reused in an outage until it expires; a revocation is seen within an hour", async (t) => {
  t.after(() => (ca.answer = undefined));
  let later = 0;
  const agency = await ca.certify("Cached");
  const [signer, second] = [
    await signerOf(agency, {}, () => now() + later),
    await signerOf(agency, {}, () => now() + later),
  ];
  await Promise.all([signer.check(), second.check()]);
  ca.revoked.add(agency.serial);
  later = 3601;
  await assert.rejects(second.check(), /is revoked/);
  ca.answer = new Uint8Array();
  await signer.check();
  later = 2 * day;
  await assert.rejects(signer.check(), { code: "UNAVAILABLE_SERVER" });
});

test("a wrong key, an incomplete chain and a signer that makes invalid signatures each get a clear error", async () => {
  const agency = await ca.certify("Deeds");
  await assert.rejects(signerOf(agency, { key: testSigner() }), /None of the certificates/);
  await assert.rejects(signerOf(agency, { key: testSigner("Ed25519") }), /RSA, P-256 or P-384/);
  await assert.rejects(
    signerOf(agency, { certificates: agency.certificates.slice(0, 2) }),
    /lack that of CN=State Root/,
  );
  const key = { ...(await createFileSigner(agency.keyFile)), sign: testSigner().sign };
  await assert.rejects(addToPdf(testPdf("x"), { signer: await signerOf(agency, { key }) }), /not valid/);
});

test("the address is printed on a strip added below the page, unless the PDF is signed", async () => {
  const signer = await signerOf(await ca.certify("Deeds"));
  const original = testPdf("Deed");
  const printed = await addToPdf(original, { address });
  const editor = createPdfEditor(printed.pdf);
  assert.equal(encodePdfValue(firstPage(editor).entries.get("/MediaBox") ?? ""), "[0 -80.8 612 792]");
  const signed = (await addToPdf(original, { signer })).pdf;
  assert.deepEqual(
    [printed.hasAddress, await addToPdf(signed, { address })],
    [true, { pdf: signed, hasAddress: false, obstacle: "signature" }],
  );
  const has = (pdf: Uint8Array): boolean[] =>
    [{ address }, { signer }, { address, signer }].map((one) => hasAdditions(pdf, one));
  assert.deepEqual([original, printed.pdf, signed].map(has), [
    [false, false, false],
    [true, false, false],
    [true, true, false],
  ]);
});

test("the strip is as large in any unit, and lies where it uncovers no annotation", async () => {
  const boxOf = async (page: string): Promise<string> => {
    const editor = createPdfEditor((await addToPdf(testPdf("Deed", { page }), { address })).pdf);
    return encodePdfValue(firstPage(editor).entries.get("/CropBox") ?? "");
  };
  const note = (y: number): string => `<</Subtype/FreeText/Rect[50 ${y} 300 ${y + 20}]/Contents(hidden)>>`;
  const cropped = "/CropBox[0 200 612 600]";
  assert.equal(await boxOf(cropped), "[0 119.2 612 600]");
  assert.equal(await boxOf(`${cropped}/UserUnit 0.5`), "[0 38.4 612 600]");
  assert.equal(await boxOf(`${cropped}/Annots[${note(150)}]`), "[0 200 612 680.8]");
  await assert.rejects(boxOf(`${cropped}/Annots[${note(150)}${note(620)}]`), { data: { reason: "no_room" } });
});

test("no address is printed on the placeholder of a dynamic form or a portfolio", async () => {
  const settings = streamOf("", "<config><dynamicRender>required</dynamicRender></config>");
  for (const [reason, catalog] of [
    ["dynamic_form", "/NeedsRendering true"],
    ["dynamic_form", "/AcroForm<</XFA[(config)6 0 R]>>"],
    ["portfolio", "/Collection<<>>"],
  ] as const)
    await assert.rejects(addToPdf(createDeed({ catalog, objects: [settings] }), { address }), { data: { reason } });
});

test("annotations inside a page's list become objects before the first signature; after it they forbid another", async () => {
  const signer = await signerOf(await ca.certify("Deeds"));
  const page = "/Annots[<</Subtype/Link/Rect[0 0 9 9]>>]";
  const editor = createPdfEditor((await addToPdf(testPdf("Deed", { page }), { signer })).pdf);
  const annotations = [firstPage(editor).entries.get("/Annots") ?? []].flat();
  assert.deepEqual(
    annotations.map((one) => editor.resolveNode(one).entries.get("/Subtype")),
    ["/Link", "/Widget", "/Widget"],
  );
  const signed = testPdf("Deed", { page, object: "<</Type/Sig/ByteRange[0 1 2 3]>>" });
  await assert.rejects(addToPdf(signed, { signer }), { data: { reason: "breaks_signature" } });
});

test("whichever byte of a PDF is damaged, it is appended to or refused with the reason", async () => {
  const reasons = new Set<unknown>();
  const edit = (pdf: Uint8Array): void => {
    const editor = createPdfEditor(pdf);
    editor.append(firstPage(editor), "/Annots", [editor.add("null")]);
    editor.save();
  };
  const loop = Buffer.from(testPdf("x")).toString().replace("/Kids[3 0 R]", "/Kids[2 0 R]");
  const start = /startxref\n(\d+)/.exec(loop)?.[1];
  for (const [pdf, message] of [
    [testPdf("x", { trailer: "/Encrypt 5 0 R" }), /encrypted/],
    [testPdf("x", { trailer: `/Prev ${start}` }), /sections do not end/],
    [testPdf("x", { trailer: `/A${"[".repeat(5000)}` }), /nested too deeply/],
    [Buffer.from(loop), /pages does not end/],
  ] as const)
    assert.throws(() => edit(pdf), { code: "USAGE_FILE", message });
  for (const pdf of kinds)
    for (const at of positions(pdf.length))
      for (const byte of Buffer.from("9(<] ")) {
        try {
          edit(pdf.with(at, byte));
        } catch (error) {
          reasons.add(isAttestryError(error) ? error.data["reason"] : error);
        }
      }
  assert.deepEqual([...reasons], ["damaged"]);
});

test("objects are written as they were read, and new ones take no number that is in use", () => {
  const text = "<</A#20B (a\\)(b>>)c) /Ann#6fts[1 0 R -.5 <4a>null]%c\n/D<</E/F>>>>";
  const written = "<</A#20B (a\\)(b>>)c) /Annots [1 0 R -.5 <4a> null] /D <</E /F>>>>";
  assert.equal(encodePdfValue(parsePdfValue({ bytes: Buffer.from(text), offset: 0 })), written);
  const understated = Buffer.from(Buffer.from(testPdf("x")).toString().replace("/Size 6", "/Size 2"));
  assert.equal(createPdfEditor(understated).add("null").number, 6);
});

test("each of PNG's five predictors is undone, and decompression has a limit", () => {
  const data = deflateSync(Buffer.from([0, 10, 20, 1, 5, 1, 2, 1, 250, 3, 1, 1, 4, 1, 1]));
  const DecodeParms = dictionaryOf({ Predictor: "15", Columns: "2" });
  const dictionary = dictionaryOf({ Length: String(data.length), Filter: "/FlateDecode", DecodeParms });
  const decode = (remainingBytes: number) =>
    decodeStream({ bytes: Buffer.concat([Buffer.from("stream\r\n"), data]), offset: 0 }, dictionary, {
      remainingBytes,
    });
  assert.deepEqual([...decode(15)], [10, 20, 5, 6, 6, 0, 4, 3, 5, 5]);
  assert.throws(() => decode(14), /too large/);
});

test("a 0.1.0 root is reissued to sign revocation lists, and time stamps verify under both roots", async (t) => {
  const keys = temporaryFolder(t);
  const [leaf = new Uint8Array(), made = leaf] = parsePemCertificates(await openAuthority(keys).certificates());
  const { commonName: CN, subjectKey, notBefore, notAfter } = parseCertificate(made);
  const party = { name: { CN }, spki: subjectKey.spki };
  const fields = { issuer: party, subject: party, notBefore, notAfter, authority: { pathLength: 0 } };
  const content = encodeCertificateContent({ ...fields, usage: ["keyCertSign"] });
  const key = await createFileSigner(join(keys, "tsa-root.pem"));
  const old = attachSignature(content, encodeEcdsaSignature(await key.sign(content)));
  const file = join(keys, "tsa-certificates.pem");
  writeFileSync(file, encodePem("CERTIFICATE", leaf) + encodePem("CERTIFICATE", old));

  await upgradeAuthorityRoot({ folder: keys, logger: pino({ level: "silent" }) });
  const upgraded = openAuthority(keys);
  const [same, root = leaf] = parsePemCertificates(await upgraded.certificates());
  assert.deepEqual([same, readFileSync(file, "utf8")], [leaf, await openAuthority(keys).certificates()]);
  await checkRevocationList(parseRevocationList(await upgraded.revocationList()), parseCertificate(root), now());
  const imprint = { algorithm: "SHA-256", digest: sha256(leaf) } as const;
  const { token } = await createInProcessStamper(upgraded).stamp(imprint);
  for (const trusted of [old, root]) await checkTimeStamp({ token, imprint, roots: [trusted] });
});
