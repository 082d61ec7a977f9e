import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { KeyObject, sign } from "node:crypto";
import { writeFileSync } from "node:fs";
import { request as httpRequest } from "node:http";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import {
  AttestryError,
  emptyTrust,
  encodeCheckpoint,
  encodeEvmAnchor,
  encodeHex,
  encodeProofFile,
  encodeUtf8,
  keyThumbprint,
  leafHash,
  openSealedPdf,
  parseCheckpoint,
  parseNote,
  parseProofFile,
  type Signer,
  type StatementClaims,
  sha256,
  signStatement,
  type Trust,
  thumbprintUri,
  withTreeEvidence,
} from "@attestry/core";
import { parseCertificate } from "@attestry/core/x509";
import { encodeFabricAnchor } from "../../../core/src/anchor/fabric/index.ts";
import { encodeImprint } from "../../../core/src/timestamp/time-stamp-request.ts";
import { issue, noon } from "../../../core/test-kit/certificates.ts";
import { cordaAnchor, cordaLog } from "../../../core/test-kit/corda-stand-in.ts";
import { testFabric } from "../../../core/test-kit/fabric.ts";
import { testLedger } from "../../../core/test-kit/ledger.ts";
import { type TestLog, testLog, testSigner, testWitness } from "../../../core/test-kit/log.ts";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { issueAuthority, makeToken, stampedAt } from "../../../core/test-kit/time-stamps.ts";
import { bytesOf, createIssuer, refusal, startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import type { AccessControl } from "../access/access-control.ts";
import { createCertificateSealer } from "../notary/certificate-sealer.ts";
import { createCertificate } from "./certificate.ts";
import { createPrinter } from "./printer.ts";
import { standardCharacters } from "./type/typesetter.ts";

const time = stampedAt; // 2026-06-01, 12:00:00 UTC
const digest = sha256(encodeUtf8("deed 4711"));
const issuer = testSigner();
const issuerName = "https://clerk.kent.example.gov";

async function registered(log: TestLog, claims: Partial<StatementClaims> = {}): Promise<number> {
  const whole = { issuer: issuerName, subject: "Deed 2026-4711", issuedAt: time - 30, digest, ...claims };
  return log.append(await signStatement(whole, issuer));
}

function certify(
  proof: Uint8Array,
  trust: Trust,
  more: { language?: "en" | "es"; now?: number } = {},
): Promise<Uint8Array> {
  const { language = "en", now = time + 60 } = more;
  return createCertificate({
    proof,
    trust,
    revokedIssuers: [],
    registeredAt: time,
    language,
    base: "https://notary.example.gov",
    now,
  });
}

const poppler = spawnSync("pdftotext", ["-v"]).error === undefined;
const noPoppler = poppler ? false : "needs pdftotext and pdfinfo: apt-get install poppler-utils";

function run(program: string, ...given: readonly [Uint8Array, ...string[]]): string {
  const [input, ...options] = given;
  const { status, stdout, stderr } = spawnSync(program, [...options, "-", ...(program === "pdftotext" ? ["-"] : [])], {
    input,
  });
  assert.equal(status, 0, stderr.toString());
  return stdout.toString();
}

/** The text that a screen reader would read from the tags, with white space collapsed. */
const textOf = (pdf: Uint8Array): string => run("pdftotext", pdf).replaceAll(/\s+/g, " ");

function assertInOrder(text: string, parts: readonly string[]): void {
  let from = 0;
  for (const part of parts) {
    const at = text.indexOf(part, from);
    assert.notEqual(at, -1, `"${part}" is not where it should be in: ${text}`);
    from = at + part.length;
  }
}

test("a certificate states the record, the signer, the time, and the log entry", {
  skip: noPoppler,
}, async () => {
  const log = testLog("log.example.gov/1", time);
  await registered(log, { subject: "another" });
  const index = await registered(log, { contentType: "application/pdf" });
  const proof = await log.proof(index);
  const statement = parseProofFile(proof).statement;
  const { rootHash } = parseCheckpoint(
    parseNote(parseProofFile(proof).receipts[0]?.evidence.checkpoint ?? new Uint8Array()).text,
  );
  const text = textOf(await certify(proof, log.trust));
  assertInOrder(
    text,
    [
      "Certificate of Registration",
      "Registration 1",
      "In force",
      "On June 1, 2026 at 12:01:00 PM UTC its signer had not replaced or revoked it",
      "Deed 2026-4711",
      issuerName,
      "What this certificate does not show",
      "902(13)",
      "Technical details",
      "Deed 2026-4711",
      encodeHex(digest),
      "application/pdf",
      issuerName,
      thumbprintUri(keyThumbprint(issuer.publicKey)),
      "ES256",
      "June 1, 2026 at 11:59:30 AM UTC",
      "June 1, 2026 at 12:00:00 PM UTC",
      "by the log's own clock; the proof has no witness",
      "it may have been signed long before",
      "log.example.gov/1",
      encodeHex(leafHash(statement.entry)),
      "2 registrations",
      encodeHex(rootHash),
      "No witness so far",
      "None covers this registration yet",
      "https://notary.example.gov/v1/entries/1/proof",
      "https://notary.example.gov/entry/1",
      "attestry verify FILE --offline",
    ].map((part) => part.replaceAll("’", "'")),
  );
});

test("a certificate of a statement that quotes a checkpoint states the earliest time of signing", {
  skip: noPoppler,
}, async () => {
  const log = testLog("log.example.gov/1", time);
  await registered(log);
  const checkpointAfter = await log.checkpoint();
  const { origin, size, rootHash } = parseCheckpoint(parseNote(checkpointAfter).text);
  const index = await registered(log, { after: { origin, size, rootHash } });
  const proof = await log.proof(index, { evidence: { coseKey: issuer.publicKey, checkpointAfter } });
  const parts = ["Signed no earlier than", "June 1, 2026 at 12:00:00 PM UTC", "log.example.gov/1 at 1 registration"];
  assertInOrder(textOf(await certify(proof, log.trust)), parts);
  const bare = await log.proof(index, { evidence: { coseKey: issuer.publicKey } });
  assertInOrder(textOf(await certify(bare, log.trust)), ["Signed no earlier than", "Not proven"]);
  const spanish = textOf(await certify(proof, log.trust, { language: "es" }));
  assertInOrder(spanish, ["No se firmó antes del", "1 de junio de 2026", "con 1 entrada,"]);
});

test("a certificate lists witnesses, ledgers and authorities with their times, and the issuer's certificate", {
  skip: noPoppler,
}, async () => {
  const root = await issue({ subject: "CN=County Root", ca: {} });
  const leaf = await issue({ subject: "CN=Registrar of Deeds", by: root, names: [{ type: "url", value: issuerName }] });
  const { publicKey } = parseCertificate(leaf.der);
  assert.ok(publicKey);
  const key = { key: KeyObject.from(leaf.keys.privateKey), dsaEncoding: "ieee-p1363" } as const;
  const signer: Signer = { publicKey, sign: async (data) => new Uint8Array(sign("sha256", data, key)) };
  const log = testLog("log.example.gov/1", time);
  const claims = { issuer: issuerName, subject: "Deed 1", issuedAt: time, digest };
  const index = log.append(await signStatement(claims, signer, { chain: [leaf.der, root.der] }));
  const witness = testWitness("witness.example.org/w1", time + 2);
  const proof = await withEvidence(await log.proof(index, { witnesses: [witness] }));
  const trust = { ...log.trust, witnesses: [witness.verifierKey], quorum: 1 };
  const text = textOf(await certify(proof, trust));
  assertInOrder(text, [
    "CN=Registrar of Deeds",
    "Issued by CN=County Root",
    "Existed no later than",
    "June 1, 2026 at 12:00:02 PM UTC",
    "cosigned by witness.example.org/w1",
    "witness.example.org/w1, June 1, 2026 at 12:00:02 PM UTC",
    "Chain 1337, contract 0xacacac",
    "block 4711",
    "Block hash 0x",
    "June 1, 2026 at 12:00:00 PM UTC, by CN=",
  ]);
});

/** Returns the proof with an anchor and a time stamp of its checkpoint added. */
async function withEvidence(proof: Uint8Array): Promise<Uint8Array> {
  const { receipts, ...parts } = parseProofFile(proof);
  const [receipt] = receipts;
  assert.ok(receipt?.evidence.checkpoint);
  const checkpoint = parseCheckpoint(parseNote(receipt.evidence.checkpoint).text);
  const anchors = [encodeEvmAnchor(await testLedger().anchor(checkpoint))];
  const imprint = { algorithm: "SHA-256", digest: sha256(encodeUtf8(encodeCheckpoint(checkpoint))) } as const;
  const token = await makeToken({ authority: await issueAuthority(), imprint: encodeImprint(imprint) });
  return encodeProofFile({ ...parts, receipts: [withTreeEvidence(receipt, { anchors, timeStamps: [token] })] });
}

test("anchors on Fabric and Corda are listed with who signed them", { skip: noPoppler }, async () => {
  const log = testLog(cordaLog.origin, time);
  for (let size = 0; size < cordaLog.size; size++) await registered(log);
  const { receipts, ...parts } = parseProofFile(await log.proof(0));
  const checkpoint = parseCheckpoint(parseNote(await log.checkpoint()).text);
  const onFabric = await (await testFabric("etcdraft", ["County"])).anchor(checkpoint, 1_790_000_000);
  const anchors = [encodeFabricAnchor(onFabric), cordaAnchor(checkpoint.rootHash, time + 60).anchor];
  const proof = encodeProofFile({ ...parts, receipts: receipts.map((one) => withTreeEvidence(one, { anchors })) });
  assertInOrder(textOf(await certify(proof, log.trust)), [
    "Channel records, chaincode attestry-anchors, block 7 of September 21, 2026",
    "Signed by one orderer, of County, and by the peers of County",
    "Corda, notary O=notary, L=Attestry, C=ZZ, no later than June 1, 2026 at 12:01:00",
    "Transaction ",
  ]);
});

test("a certificate shows a revocation or a replacement first", { skip: noPoppler }, async () => {
  const log = testLog("log.example.gov/1", time);
  const index = await registered(log);
  const target = leafHash(parseProofFile(await log.proof(index)).statement.entry);
  const relation = { kind: "revokes", target, reason: "recorded in the wrong county" } as const;
  const revocation = await registered(log, { relation });
  const later = await log.proof(revocation);
  const revoked = textOf(await certify(await log.proof(index, { later: [later] }), log.trust));
  assertInOrder(revoked, ["Revoked", issuerName, "in registration 1.", "“recorded in the wrong county”", "The record"]);
  assert.ok(!revoked.includes("In force"));
  const itself = textOf(await certify(later, log.trust));
  assertInOrder(itself, ["This registration revokes an earlier one", "wrong county", "The record"]);
  assert.ok(!itself.includes("In force"));
  const replacing = await registered(log, { relation: { ...relation, kind: "supersedes" } });
  const replaced = textOf(await certify(await log.proof(index, { later: [await log.proof(replacing)] }), log.trust));
  assertInOrder(replaced, ["Replaced", "The record"]);
});

test("a notary that may lack later entries certifies nothing as in force", { skip: noPoppler }, async () => {
  const log = testLog("log.example.gov/1", time);
  const evidence = { coseKey: issuer.publicKey, laterUnknown: "This copy is old." };
  const text = textOf(await certify(await log.proof(await registered(log), { evidence }), log.trust));
  assert.match(text, /May have been revoked or replaced/);
  assert.doesNotMatch(text, /In force|had not replaced/);
});

test("a Spanish certificate declares its language, and links to the Spanish page", {
  skip: noPoppler,
}, async () => {
  const log = testLog("log.example.gov/1", time);
  const pdf = await certify(await log.proof(await registered(log)), log.trust, { language: "es" });
  assertInOrder(textOf(pdf), [
    "Certificado de registro",
    "Vigente",
    "1 de junio de 2026",
    "El documento",
    "Quién firmó",
    "/entry/0?lang=es",
  ]);
  assert.match(Buffer.from(pdf).toString("latin1"), /\/Lang \(es\)/);
});

test("a certificate is tagged and archival: headings, a table, a described figure, every font embedded", async (t) => {
  const log = testLog("log.example.gov/1", time);
  const pdf = await certify(await log.proof(await registered(log)), log.trust);
  const raw = Buffer.from(pdf).toString("latin1");
  assert.match(raw, /\/Lang \(en\)/);
  assert.match(raw, /\/DisplayDocTitle true/);
  assert.match(raw, /\/Marked true/);
  assert.match(raw, /<pdfaid:part>2<\/pdfaid:part>\s*<pdfaid:conformance>A</);
  assert.match(raw, /<pdfuaid:part>1<\/pdfuaid:part>/);
  assert.match(raw, /\/Contents \(Check this paper: https:\/\/notary/);
  assert.match(raw, /\/S \/GTS_PDFA1/);
  const descriptors = raw.match(/\/Type \/FontDescriptor/g)?.length;
  assert.equal(descriptors, 3);
  assert.equal(raw.match(/\/FontFile2 /g)?.length, descriptors);
  assert.doesNotMatch(raw, /Helvetica|\/JavaScript|\/Launch|\/EmbeddedFile/);
  for (const tag of ["Document", "Sect", "H1", "H2", "Table", "TR", "TH", "TD", "L", "LI", "Figure", "Link"])
    assert.match(raw, new RegExp(`/S /${tag}\\b`), tag);
  assert.match(raw, /\/Alt \(QR code that leads to https:\/\/notary\.example\.gov\/entry\/0\)/);
  if (spawnSync("qpdf", ["--version"]).error) return t.skip("its syntax is checked with qpdf: apt-get install qpdf");
  const path = join(temporaryFolder(t), "certificate.pdf");
  writeFileSync(path, pdf);
  const { status, stdout, stderr } = spawnSync("qpdf", ["--check", path]);
  assert.equal(status, 0, `${stdout}${stderr}`);
});

test("an invalid record gets no certificate", async () => {
  const log = testLog("log.example.gov/1", time);
  const proof = await log.proof(await registered(log));
  const { statement, evidence, receipts } = parseProofFile(proof);
  const [receipt] = receipts;
  assert.ok(receipt);
  const wrong = withTreeEvidence({ ...receipt, path: [new Uint8Array(32)], size: 2 }, {});
  const broken = encodeProofFile({ statement, evidence, receipts: [wrong] });
  await assert.rejects(certify(broken, log.trust), refusal("FATAL_CORRUPT"));
  const claims = { issuer: issuerName, subject: "Deed 2026-4711", issuedAt: time, digest };
  const forged = await signStatement(claims, { ...issuer, sign: async () => new Uint8Array(64).fill(1) });
  await assert.rejects(certify(await log.proof(log.append(forged)), log.trust), refusal("FATAL_CORRUPT"));
  await assert.rejects(certify(proof, emptyTrust), refusal("FATAL_CORRUPT"));
  await assert.rejects(
    certify(encodeProofFile({ statement, evidence, receipts: [] }), log.trust),
    refusal("FATAL_CORRUPT"),
  );
});

test("the longest claims in any script fit on a certificate", { skip: noPoppler }, async () => {
  const log = testLog("log.example.gov/1", time);
  const index = await registered(log, {
    subject: "W".repeat(512),
    issuer: "Ж😀".repeat(170),
    contentType: "é".repeat(512),
  });
  const pdf = await certify(await log.proof(index), log.trust);
  assert.match(run("pdfinfo", pdf), /Pages:\s+[3-5]\n/);
  const text = textOf(pdf).replaceAll(" ", "");
  assert.ok(text.includes("Ж[U+1F600]".repeat(100)));
  assert.ok(text.includes("W".repeat(60)) && text.includes("é".repeat(60)));
});

interface Fontkit {
  openSync(path: string): { hasGlyphForCodePoint(codePoint: number): boolean };
}

test("every printed character has a glyph in its font", () => {
  const fontkit = createRequire(import.meta.resolve("pdfkit"))("fontkit") as Fontkit;
  for (const face of ["Regular", "Bold"]) {
    const font = fontkit.openSync(
      fileURLToPath(import.meta.resolve(`@uswds/uswds/fonts/public-sans/PublicSans-${face}.ttf`)),
    );
    for (let code = 0x20; code < 0x2100; code++) {
      const printed = standardCharacters.test(String.fromCodePoint(code));
      if (printed) assert.ok(font.hasGlyphForCodePoint(code), `U+${code.toString(16)} in ${face}`);
    }
  }
});

test("over HTTP an entry's certificate is a PDF with a link to the public address", async (t) => {
  const server = await startTestServer(t, { publicUrl: "https://notary.example.gov" });
  await server.batch([await server.issuer.statement()]);
  const response = await server.fetch("/v1/entries/0/certificate.pdf?lang=es");
  assert.equal(response.status, 200);
  assert.equal(response.headers.get("content-type"), "application/pdf");
  assert.match(response.headers.get("content-disposition") ?? "", /certificate-0\.pdf/);
  const pdf = Buffer.from(await bytesOf(response)).toString("latin1");
  assert.ok(pdf.startsWith("%PDF-1.7"));
  assert.match(pdf, /\/URI \(https:\/\/notary\.example\.gov\/entry\/0\?lang=es\)/);
  assert.equal((await server.fetch("/v1/entries/9/certificate.pdf")).status, 404);
  assert.equal((await server.fetch("/v1/entries/0/certificate.pdf?lang=fr")).status, 400);
});

test("a redacted copy's certificate names the notary, and falls with the original", { skip: noPoppler }, async (t) => {
  const server = await startTestServer(t);
  const { notary, access } = server;
  const camera = createIssuer();
  const { id } = await notary.issuers.addKey(camera.signer.publicKey);
  const subject = "cam/A.MP4";
  await server.batch([await camera.statement({ subject })]);
  const [original] = (await notary.find({ subject, limit: 1 })).entries;
  assert.ok(original !== undefined);
  await server.batch([await server.issuer.statement({ subject })]);
  const { name, signer, submit } = (access as AccessControl).notaryIssuer;
  const redaction = { source: original.leafHash, subject };
  const claims = { issuer: name, issuedAt: original.registeredAt, digest, subject: "copy.mp4", redaction };
  const { index } = await submit(await signStatement(claims, signer));
  const read = async () => textOf(await bytesOf(await server.fetch(`/v1/entries/${index}/certificate.pdf`)));
  assertInOrder(await read(), ["In force", "Signed by", "This office’s records system"]);
  await notary.issuers.revoke(id, "stolen", original.registeredAt - 1);
  const text = await read();
  assert.match(text, /Its original is no longer in force/);
  assert.doesNotMatch(text, /In force/);
});

test("without a public address a certificate links to the request's Host, and an invalid Host is refused", async (t) => {
  const server = await startTestServer(t);
  await server.batch([await server.issuer.statement()]);
  const pdf = Buffer.from(await bytesOf(await server.fetch("/v1/entries/0/certificate.pdf"))).toString("latin1");
  assert.ok(pdf.includes(`/URI (${server.url}/entry/0)`));
  const asHost = (host: string): Promise<number | undefined> =>
    new Promise((resolve, reject) => {
      const path = "/v1/entries/0/certificate.pdf";
      httpRequest(`${server.url}${path}`, { headers: { host } }, (answer) => resolve(answer.resume().statusCode))
        .on("error", reject)
        .end();
    });
  for (const host of ["a/b", "user@a", "a?b", "a".repeat(300)]) assert.equal(await asHost(host), 400, host);
  const { size } = server.notary.status.head;
  assert.equal(await asHost("elsewhere.example"), 200);
  assert.equal(server.notary.status.head.size, size, "the notary does not sign a link that the client chose");
});

test("beyond the hourly limit, and while nothing can be registered, certificates are not sealed", async () => {
  const log = testLog("log.example.gov/1", time);
  const pdf = testPdf("Certificate");
  const notary = { proofFile: (index: number) => log.proof(index), signPdf: async (file: Uint8Array) => file };
  const register = async (file: Uint8Array, claims: object) => ({
    index: await registered(log, { ...claims, digest: sha256(file) }),
  });
  const seal = createCertificateSealer(notary, { register }, { perSecond: 1e-6, burst: 1 });
  assert.deepEqual(openSealedPdf(await seal(pdf, 0))?.original, pdf);
  assert.equal(await seal(pdf, 0), pdf);
  const refuse = () => Promise.reject(new AttestryError("UNAVAILABLE_LOG"));
  assert.equal(await createCertificateSealer(notary, { register: refuse })(pdf, 0), pdf);
});

test("certificates wait in a queue of limited length", async () => {
  const log = testLog("log.example.gov/1", noon("2026-06-01"));
  const proof = await log.proof(await registered(log));
  const options = {
    proof,
    trust: log.trust,
    registeredAt: time,
    language: "en",
    base: "https://n.example",
    now: time,
    revokedIssuers: [],
  } as const;
  const printer = createPrinter(2);
  const printed = [printer.print(options), printer.print({ ...options, trust: emptyTrust })];
  await assert.rejects(printer.print(options), refusal("PUSHBACK"));
  const strangers = ["a", "a", "b", "c"].map((network) =>
    printer.print({ ...options, trust: emptyTrust }, network).catch(({ code }) => code),
  );
  assert.ok((await printed[0])?.length);
  await assert.rejects(printed[1] ?? Promise.resolve(), refusal("FATAL_CORRUPT"));
  const refused = assert.rejects(printer.print(options), refusal("UNAVAILABLE_STOPPING"));
  await printer.close();
  const stopped = "UNAVAILABLE_STOPPING";
  assert.deepEqual(
    await Promise.all(strangers),
    [stopped, "PUSHBACK", stopped, "PUSHBACK"],
    "they have their own places",
  );
  await refused;
});
