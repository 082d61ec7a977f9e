/** Seals with the agency's certificate: by the command, by the library, and on the notary's own documents. */
// Needs a process of its own: SoftHSM reads its settings once in a process.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { emptyTrust, openSealedPdf, sha256 } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { judgePdf } from "../../../core/src/client/judging.ts";
import { noOpenssl } from "../../../core/test-kit/openssl.ts";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { checkedSigner } from "../../../notary/test-kit/pdf-signatures.ts";
import { startCertificateAuthority } from "../../../platform/test-kit/certificate-authority.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { makeToken, missingHsm, softHsm } from "../../../vault/test-kit/softhsm.ts";
import { type Json, runJson, startSuite } from "../../test-kit/program.ts";
import { loadKey, seal } from "../library/index.ts";

const certificates = temporaryFolder({ after });
const ca = await startCertificateAuthority({ after }, certificates);
const agency = await ca.certify("Deeds", { kind: "RSA 2048" });
const { home, notary, notaryArgs } = await startSuite(["--no-ledger", ...agency.options]);
const at = (name: string): string => join(home, name);
const online = (...args: string[]) => runJson([...args, ...notaryArgs], { home });
const offline = async (file: string): Promise<Json> =>
  (await runJson(["verify", file, "--offline", "--data", notary.data], { home })).values[0];
const signerOf = (name: string): string => checkedSigner(readFileSync(at(name)), ca.rootFile, certificates);
const treeSize = async (): Promise<number> => (await createNotaryClient({ url: notary.url }).status()).treeSize;
const printing = ["--print-address", "https://deeds.example.gov"];
const skip = noOpenssl;

test("a signed, sealed PDF verifies alone, is made once, and stays signed after a refresh", { skip }, async () => {
  const deed = testPdf("Deed");
  writeFileSync(at("deed.pdf"), deed);
  const sealing = async (file: string, ...more: string[]): Promise<Json> =>
    (await online("seal", file, ...more)).values[0];
  const first = await sealing("deed.pdf", ...agency.options, ...printing);
  assert.deepEqual([first.status, first.hasAddress, signerOf("deed.sealed.pdf")], ["sealed", true, "Deeds"]);
  const before = readFileSync(at("deed.sealed.pdf"));
  assert.ok(before.subarray(0, deed.length).equals(deed) && readFileSync(at("deed.pdf")).equals(deed));
  const { verdict, statement } = await offline("deed.sealed.pdf");
  const found = await (await fetch(`${notary.url}/v1/search?subject=${statement.subject}`)).json();
  assert.deepEqual([verdict, (found as Json).entries[0].index], ["verified", first.index]);
  for (const file of ["deed.pdf", "deed.sealed.pdf"])
    assert.equal((await sealing(file, ...agency.options, ...printing)).status, "already");
  const other = await ca.certify("Courts");
  for (const file of ["deed.pdf", "deed.sealed.pdf"])
    assert.equal((await sealing(file, ...other.options)).error.code, "CONFLICT_EXISTS");

  assert.equal((await online("proof", "refresh", "deed.sealed.pdf")).values[0].changed, true);
  const refreshed = readFileSync(at("deed.sealed.pdf"));
  assert.deepEqual(openSealedPdf(refreshed)?.original, openSealedPdf(before)?.original);
  assert.deepEqual([signerOf("deed.sealed.pdf"), (await offline("deed.sealed.pdf")).verdict], ["Deeds", "verified"]);

  // A changed byte must be detected anywhere, even in the signatures and their padding, which PDF readers do not check.
  const context = { trust: emptyTrust, pins: { list: () => [], add() {} } };
  const contentOf = async (pdf: Uint8Array): Promise<string | undefined> => {
    const { report } = await judgePdf({ digest: sha256(pdf) }, context, async (use) => use(pdf));
    return report?.checks.find(({ name }) => name === "content")?.status;
  };
  assert.equal(await contentOf(before), "pass");
  for (let byte = 0; byte < (openSealedPdf(before)?.original.length ?? 0); byte += 251)
    assert.notEqual(
      await contentOf(Uint8Array.from(before).with(byte, (before[byte] ?? 0) ^ 1)),
      "pass",
      `byte ${byte}`,
    );
});

test("nothing is registered or written when a PDF cannot be signed", async () => {
  mkdirSync(at("refused"));
  writeFileSync(at("refused/certified.pdf"), testPdf("x", { object: "<</ByteRange[0 1 2 3]/DocMDP 1>>" }));
  writeFileSync(at("refused/damaged.pdf"), Buffer.from(testPdf("x")).toString().replace("1 0 obj", "7 0 obj"));
  writeFileSync(at("refused/encrypted.pdf"), testPdf("x", { trailer: "/Encrypt 5 0 R" }));
  writeFileSync(at("lease.pdf"), testPdf("Lease"));
  const before = await treeSize();
  const { values } = await online("seal", "refused", ...agency.options);
  const reasons = values.map(
    ({ error }) => /was not sealed\. .*?(certified|damaged|encrypted)/.exec(error.message)?.[1],
  );
  assert.deepEqual(reasons, ["certified", "damaged", "encrypted"]);
  const [revoked, silent] = [await ca.certify("Revoked"), await ca.certify("Silent", { revocation: "none" })];
  ca.revoked.add(revoked.serial);
  for (const [options, message] of [
    [revoked.options, /is revoked/],
    [silent.options, /names no address.*--pdf-crl/],
    [["--pdf-key", agency.keyFile], /needs both/],
    [["--pdf-certificate", "agency.p12", "--pdf-key", "agency.p12"], /openssl pkcs12/],
    [["--print-address", "deed.pdf"], /portal's URL/],
  ] as const)
    assert.match((await online("seal", "lease.pdf", ...options)).values[0].error.message, message);
  assert.deepEqual([await treeSize(), existsSync(at("lease.sealed.pdf"))], [before, false]);
});

test("the library signs, with a revocation list from a file and another time stamp authority", { skip }, async (t) => {
  const other = await startTestServer(t);
  writeFileSync(at("tsa.pem"), await (await other.fetch("/tsa/certificates")).text());
  writeFileSync(at("tsa.crl"), await (await other.fetch("/tsa/crl")).bytes());
  writeFileSync(at("issuing.crl"), await (await fetch(`${ca.url}/issuing.crl`)).bytes());
  writeFileSync(at("tsa-root.pem"), readFileSync(at("tsa.pem"), "utf8").replace(/^.+?END CERTIFICATE-----\n/s, ""));
  const courts = await ca.certify("Courts", { kind: "P-384", revocation: "none" });
  writeFileSync(at("order.pdf"), testPdf("Order", { isStream: true }));
  const { status, out } = await seal(at("order.pdf"), {
    server: notary.url,
    data: at("library"),
    key: await loadKey(undefined, { data: notary.data }),
    pdfCertificate: courts.file,
    pdfKey: await loadKey(courts.keyFile),
    pdfCrl: [at("tsa.crl"), at("issuing.crl")],
    pdfTsa: `${other.url}/tsa=${at("tsa-root.pem")}`,
  });
  assert.deepEqual(
    [status, signerOf("order.sealed.pdf"), (await offline(out)).verdict],
    ["sealed", "Courts", "verified"],
  );
  assert.ok(readFileSync(out).includes(other.notary.origin.slice(0, 39)));
});

test("a key on a token signs", { skip: missingHsm ?? skip }, async () => {
  makeToken({ after }, "seal", "1234");
  const where = ["--token", "seal", "--label", "agency", "--id", "01", "--pin", "1234"];
  execFileSync("softhsm2-util", ["--import", agency.keyFile, ...where]);
  writeFileSync(at("pin"), "1234\n");
  writeFileSync(at("title.pdf"), testPdf("Title"));
  const key = ["--pdf-key", `pkcs11:token=seal?module-path=${softHsm?.library}`, "--pdf-passphrase-file", "pin"];
  const env = { NODE_PATH: dirname(softHsm?.binding ?? ""), SOFTHSM2_CONF: process.env["SOFTHSM2_CONF"] ?? "" };
  const line = ["seal", "title.pdf", "--pdf-certificate", agency.file, ...key, ...notaryArgs];
  assert.equal((await runJson(line, { home, env, ownProcess: true })).values[0].status, "sealed");
  assert.equal(signerOf("title.sealed.pdf"), "Deeds");
});

test("the notary signs its extracts and certificates, and an extract matches its proof file", { skip }, async () => {
  writeFileSync(at("land.csv"), "number,holder,share,parcel,area\n4711,A. Moreau,1,P1,660\n");
  await online("register", "import", "land", "land.csv");
  await online("register", "extract", "land", "4711", "--out", "extract.pdf");
  writeFileSync(at("alone.pdf"), readFileSync(at("extract.pdf")));
  writeFileSync(at("certificate.pdf"), await (await fetch(`${notary.url}/v1/entries/0/certificate.pdf`)).bytes());
  for (const file of ["extract.pdf", "alone.pdf", "certificate.pdf"])
    assert.deepEqual([signerOf(file), (await offline(file)).verdict], ["Deeds", "verified"]);
});

test("with an expired certificate the notary starts, warns, and signs nothing", async (t) => {
  const expired = await ca.certify("Expired", { notAfter: Math.floor(Date.now() / 1000) - 60 });
  const pdfCertificate = { key: await loadKey(expired.keyFile), certificates: expired.certificates };
  const server = await startTestServer(t, { pdfCertificate });
  assert.match(server.warnings.join(), /No extract is issued.*had expired/);
  await assert.rejects(server.notary.signPdf(testPdf("x")), { code: "UNAVAILABLE_KEYS" });
});
