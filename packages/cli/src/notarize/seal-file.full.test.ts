/** Sealed PDFs through the program: folders, revisions, mails, and the notary's own documents. */
import assert from "node:assert/strict";
import { appendFileSync, mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { openSealedPdf, parseProofFile } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { testMail, testZip } from "../../../core/test-kit/containers.ts";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { type Json, run, runJson, startNotary, startSuite, temporaryHome } from "../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const at = (name: string): string => join(home, name);
const online = (...args: string[]) => runJson([...args, ...notaryArgs], { home });
const offline = async (file: string): Promise<Json> =>
  (await runJson(["verify", file, "--offline", "--data", notary.data], { home })).values[0];
const treeSize = async (): Promise<number> => (await createNotaryClient({ url: notary.url }).status()).treeSize;

test("in a folder each PDF is sealed once, and nothing is registered for one that is refused", async () => {
  mkdirSync(at("scans"));
  writeFileSync(at("scans/a.pdf"), testPdf("Scan a"));
  writeFileSync(at("scans/b.pdf"), testPdf("Scan b", { isStream: true }));
  writeFileSync(at("scans/cut.pdf"), testPdf("Scan c").subarray(0, 300));
  writeFileSync(at("scans/notes.txt"), "no PDF");
  await online("notarize", "scans/a.pdf");
  const before = await treeSize();
  const first = await online("seal", "scans", "--out", "sealed");
  assert.deepEqual([first.code, ...first.values.map(({ status }) => status)], [2, "sealed", "sealed", "failed"]);
  assert.match(first.values[2].error.message, /damaged or cut short.*attestry notarize scans\/cut\.pdf/);
  const second = await online("seal", "scans", "sealed/a.pdf", "--out", "sealed", "--exclude", "[ac]*.pdf");
  assert.deepEqual(
    second.values.map(({ status }) => status),
    ["already"],
  );
  const taken = await online("seal", "scans/b.pdf", "--out", "sealed/a.pdf");
  assert.equal(taken.values[0].error.code, "CONFLICT_EXISTS");
  assert.equal(await treeSize(), before + 1, "a.pdf had its proof already");
  assert.deepEqual(
    (await online("verify", "sealed")).values.map(({ verdict }) => verdict),
    ["verified", "verified"],
  );
});

test("--force replaces an earlier sealed copy, but never an original, by whatever path that is named", async () => {
  const originals = ["desk/a.pdf", "desk/a.sealed.pdf", "desk/old/a.pdf"];
  mkdirSync(at("desk/old"), { recursive: true });
  for (const name of originals) writeFileSync(at(name), testPdf(name));
  symlinkSync("desk", at("linked"));
  symlinkSync("desk/a.pdf", at("link.pdf"));
  for (const args of [
    ["link.pdf", "--out", "desk/new/../a.pdf"],
    ["desk", "--out", "linked"],
    ["desk", "--out", "desk/old", "--exclude", "*.sealed.pdf"],
    ["desk/a.pdf", "desk/a.sealed.pdf"],
  ])
    assert.match((await online("seal", ...args, "--force")).values[0].error.message, /which is an original/);
  for (const name of originals) assert.ok(readFileSync(at(name)).equals(testPdf(name)), name);
  const copy = await online("seal", "desk/a.sealed.pdf", "desk/a.sealed.sealed.pdf", "--force");
  assert.deepEqual([copy.code, copy.values[0].status], [0, "sealed"]);
});

test("when something was appended to a PDF, its registered revision is found at the notary and saved", async () => {
  const order = testPdf("Order 7");
  writeFileSync(at("order.pdf"), order);
  await online("notarize", "order.pdf");
  renameSync(at("order.pdf"), at("received.pdf"));
  appendFileSync(at("received.pdf"), "\n4 0 obj\nnull\nendobj\n%%EOF\n");
  const { code, values } = await online("verify", "received.pdf", "--revision", "registered.pdf");
  assert.deepEqual([code, values[0].verdict, values[0].revisionLength], [1, "altered", order.length]);
  assert.ok(readFileSync(at("registered.pdf")).equals(order));
  writeFileSync(at("unknown.pdf"), testPdf("Order 8"));
  assert.equal((await online("verify", "unknown.pdf")).values[0].verdict, "not_found");
});

test("each document in a mail and its archive gets a verdict, unless the container has a proof", async () => {
  writeFileSync(at("lease.pdf"), testPdf("Lease"));
  await online("notarize", "lease.pdf");
  await online("seal", "lease.pdf");
  const [sealed, proof] = [readFileSync(at("lease.sealed.pdf")), readFileSync(at("lease.pdf.proof"))];
  const scans = testZip([
    ["a.pdf", testPdf("Lease")],
    ["a.pdf.proof", proof],
    ["b.pdf", testPdf("Sale")],
    ["b.pdf.proof", proof],
    ["c.pdf.proof", proof],
  ]);
  writeFileSync(
    at("mail.eml"),
    testMail([
      ["lease.pdf", sealed],
      ["scans.zip", scans],
    ]),
  );
  const { code, values } = await runJson(["verify", "mail.eml", "--offline", "--data", notary.data], { home });
  assert.deepEqual(
    [code, ...values.map(({ file, verdict }) => `${file} ${verdict}`)],
    [
      1,
      "mail.eml/lease.pdf verified",
      "mail.eml/scans.zip/a.pdf verified",
      "mail.eml/scans.zip/b.pdf altered",
      "mail.eml/scans.zip/c.pdf not_found",
    ],
  );
  writeFileSync(at("cut.zip"), scans.subarray(0, 99));
  const cut = await offline("cut.zip");
  assert.equal(cut.verdict, "incomplete");
  assert.match(cut.summary, /were not checked\. It is damaged/);
  await online("notarize", "mail.eml");
  assert.equal((await offline("mail.eml")).file, "mail.eml");
});

test("the notary's PDF certificate of an entry verifies without a proof file", async () => {
  const response = await fetch(`${notary.url}/v1/entries/0/certificate.pdf`);
  writeFileSync(at("certificate.pdf"), await response.bytes());
  const { verdict, statement } = await offline("certificate.pdf");
  assert.deepEqual([verdict, statement.subject], ["verified", "Certificate of entry 0"]);
});

test("an extract verifies alone and beside its proof, and its embedded proof discloses only the names that it shows", async () => {
  writeFileSync(at("land.csv"), "number,holder,share,parcel,area\n4711,A. Moreau,1,P1,660\n");
  writeFileSync(at("births.csv"), "number,name,date-of-birth,place-of-birth\nB1,Ada Diaz,2020-03-04,Mill Lane\n");
  await online("register", "import", "births", "births.csv");
  await online("register", "extract", "births", "B1", "--out", "birth.pdf");
  await online("register", "import", "land", "land.csv");
  await online("register", "extract", "land", "4711", "--out", "title.pdf");
  const title = readFileSync(at("title.pdf"));
  const history = (proof: Uint8Array | undefined): string =>
    Buffer.from(parseProofFile(proof ?? new Uint8Array()).evidence.history ?? []).toString();
  assert.ok(history(readFileSync(at("birth.pdf.proof"))).includes("Mill Lane"));
  assert.ok(!history(openSealedPdf(readFileSync(at("birth.pdf")))?.proof).includes("Mill Lane"));
  writeFileSync(at("alone.pdf"), title);
  for (const file of ["title.pdf", "alone.pdf"]) {
    const { verdict, checks, hash, statement } = await offline(file);
    assert.deepEqual([verdict, statement.hash === hash], ["verified", file === "title.pdf"]);
    assert.match(checks.find(({ name }: Json) => name === "register").detail, /A\. Moreau/);
  }
  await online("proof", "refresh", "title.pdf");
  assert.ok(readFileSync(at("title.pdf")).equals(title), "the proof beside it still fits");
  assert.equal((await online("proof", "refresh", "alone.pdf")).values[0].changed, true);
  assert.ok((await offline("alone.pdf")).currentAsOf);
});

test("a refresh does not change a sealed PDF that was notarized whole, even after it was moved", async () => {
  writeFileSync(at("lease.pdf"), testPdf("Lease"));
  await online("seal", "lease.pdf");
  await online("notarize", "lease.sealed.pdf");
  renameSync(at("lease.sealed.pdf"), at("moved.pdf"));
  const sealed = readFileSync(at("moved.pdf"));
  assert.match((await online("proof", "refresh", "moved.pdf")).values[0].noStatus, /registered as a whole.*--force/);
  assert.ok(readFileSync(at("moved.pdf")).equals(sealed));
  assert.equal((await online("proof", "refresh", "moved.pdf", "--force")).values[0].changed, true);
});

test("a sealed PDF that is also notarized whole still shows a revocation; revoke --all covers its copies", async () => {
  mkdirSync(at("filed"));
  for (const name of ["one", "two"]) {
    writeFileSync(at(`${name}.pdf`), testPdf(`Filed ${name}`));
    await online("seal", `${name}.pdf`);
    assert.equal((await online("seal", `${name}.sealed.pdf`, "--out", "filed/")).code, 0);
  }
  await online("notarize", "filed", "--manifest", "--out", "filed-proofs");
  await online("proof", "refresh", "filed");
  assert.equal((await online("verify", "filed", "--proof", "filed-proofs")).code, 0, "the refresh changed no file");

  await online("notarize", "filed/one.sealed.pdf", "filed/two.sealed.pdf");
  const verdictOf = async (file: string): Promise<string> => (await online("verify", file)).values[0].verdict;
  await online("revoke", "one.sealed.pdf", "--reason", "issued in error");
  assert.deepEqual(
    [await verdictOf("filed/one.sealed.pdf"), await verdictOf("filed/two.sealed.pdf")],
    ["revoked", "verified"],
  );
  await online("revoke", "filed/two.sealed.pdf", "--all", "--reason", "issued in error");
  assert.equal(await verdictOf("two.sealed.pdf"), "revoked");
});

test("seal refuses a sealed PDF that was changed, or has another record number", async () => {
  writeFileSync(at("numbered.pdf"), testPdf("Numbered"));
  await online("seal", "numbered.pdf", "--subject", "N-1");
  const sealed = readFileSync(at("numbered.sealed.pdf"));
  writeFileSync(at("changed.pdf"), sealed.fill("X", sealed.indexOf("Numbered"), sealed.indexOf("Numbered") + 1));
  for (const args of [["changed.pdf"], ["numbered.sealed.pdf", "--subject", "N-2"]])
    assert.equal((await online("seal", ...args)).values[0].error.code, "CONFLICT_EXISTS");
});

test("without --key, seal reuses none of its key's proofs from another notary, but still those of others", async (t) => {
  const trial = await startNotary(t, temporaryHome(t), ["--no-ledger"]);
  const asTrial = ["--server", trial.url, "--data", trial.data];
  const withOwnKeyAtTrial = ["--server", trial.url, "--data", notary.data];
  const ownKey = join(notary.data, "keys", "issuer.pem");
  await run(["issuer", "add", "--key", ownKey, "--name", "county", ...asTrial], { home });
  for (const name of ["tried", "tried-beside", "received", "received-locked", "received-later"])
    writeFileSync(at(`${name}.pdf`), testPdf(name));
  await run(["seal", "tried.pdf", ...withOwnKeyAtTrial], { home });
  await run(["notarize", "tried-beside.pdf", ...withOwnKeyAtTrial], { home });
  await run(["notarize", "received.pdf", "received-locked.pdf", "received-later.pdf", ...asTrial], { home });
  const before = await treeSize();

  const { values } = await online("seal", "tried.pdf", "tried-beside.pdf", "received.pdf");
  assert.deepEqual(
    values.map(({ status, error }) => error?.code ?? status),
    ["CONFLICT_EXISTS", "sealed", "sealed"],
  );
  assert.equal(await treeSize(), before + 1);
  assert.equal((await offline("tried-beside.sealed.pdf")).verdict, "verified");

  const env = { ATTESTRY_PASSPHRASE: "correct horse battery staple 9" };
  await run(["key", "new", "--data", at("locked")], { home, env });
  const locked = await run(["seal", "received-locked.pdf", "--server", notary.url, "--data", at("locked")], { home });
  assert.equal(locked.code, 0, locked.stderr);
  assert.match(locked.stderr, /key is locked/);

  await trial.stop();
  const alone = await run(["seal", "received-later.pdf", ...asTrial], { home });
  assert.equal(alone.code, 0, alone.stderr);
  assert.match(alone.stderr, /does not answer.*which server/);
});
