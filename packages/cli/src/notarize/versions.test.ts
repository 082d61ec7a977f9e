// Short stories about revoked, replaced and erased files. promises.test.ts tries their combinations.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, renameSync, truncateSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { parseProofFile } from "@attestry/core";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { type Json, run, runJson, startSuite } from "../../test-kit/program.ts";
import { loadKey, notarize, notarizeFolder, revoke, verifyFile } from "../library/index.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const user = { server: notary.url, data: notary.data };
const attestry = (...args: string[]) => run([...args, ...notaryArgs], { home });
const attestryJson = (...args: string[]) => runJson([...args, ...notaryArgs], { home });
const { token } = (await attestryJson("token", "add", "Permits", "--role", "issuer")).values[0];
const signers = { key: { ...user, key: await loadKey(undefined, { data: notary.data }) }, token: { ...user, token } };
const reason = "issued in error";
const portal = "https://deeds.example.gov";

function write(name: string, content: string | Uint8Array = name): Uint8Array {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  writeFileSync(join(home, name), content);
  return readFileSync(join(home, name));
}
const read = (name: string) => readFileSync(join(home, name));
const rename = (from: string, to: string) => renameSync(join(home, from), join(home, to));
const verdictOf = async (bytes: Uint8Array) => (await verifyFile(bytes, user)).verdict;

async function post(path: string, body: object): Promise<Json> {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  return (await fetch(notary.url + path, { method: "POST", headers, body: JSON.stringify(body) })).json();
}

test("a revoked file that was renamed is named and skipped, until --revive registers it with a warning", async () => {
  const license = write("scans/88.txt");
  await attestry("notarize", "scans");
  assert.match((await attestry("revoke", "scans/88.txt", "--reason", "fraud")).stdout, /scans\/88\.txt: entry \d+/);
  rename("scans/88.txt", "scans/88-REVOKED.txt");
  const other = write("scans/89.txt");

  const folderRun = await attestry("notarize", "scans");
  assert.match(
    folderRun.stderr,
    /88-REVOKED\.txt is skipped\. This content was revoked by entry \d+ \(fraud\).*--revive/,
  );
  assert.deepEqual([folderRun.code, await verdictOf(license), await verdictOf(other)], [0, "revoked", "verified"]);
  const { withdrawn, files } = await notarizeFolder(join(home, "scans"), signers.key);
  assert.deepEqual([withdrawn, files.length], [[join(home, "scans/88-REVOKED.txt")], 1]);

  for (const store of [[], ["--store"]]) {
    const { code, values } = await attestryJson("notarize", "scans/88-REVOKED.txt", ...store);
    assert.deepEqual([code, values[0].status, values[0].error.code], [2, "withdrawn", "POLICY_WITHDRAWN"]);
  }

  assert.match((await attestry("notarize", "scans/88-REVOKED.txt", "--revive")).stderr, /put it back in force/);
  const warning = /revoked an earlier registration of this content, entry \d+ \(fraud\)/;
  assert.match((await verifyFile(license, user)).warnings.join(), warning);
  const verified = await attestry("verify", "scans/88-REVOKED.txt", "scans/89.txt");
  assert.match(verified.stdout + verified.stderr, warning);
  assert.deepEqual((await verifyFile(other, user)).warnings, []);
});

test("a revoked file is not stored with the proof that is beside it, and does not pass as notarized", async () => {
  const [small, large] = ["ended/small.txt", "ended/large.txt"];
  write(small);
  write(large, new Uint8Array(300_000));
  write("ended/valid.txt");
  await attestry("notarize", "ended");
  for (const name of [small, large]) await attestry("revoke", name, "--reason", reason);

  const folderRun = await attestryJson("notarize", "ended", "--store");
  assert.deepEqual(
    [folderRun.code, folderRun.values.map(({ status }) => status).sort()],
    [0, ["notarized", "withdrawn", "withdrawn"]],
  );
  for (const name of [small, large]) {
    const { code, stderr } = await attestry("notarize", name, "--store");
    assert.deepEqual([code, /is skipped\. .*revoked.*--revive/s.test(stderr)], [2, true]);
    await assert.rejects(notarize(join(home, name), { ...signers.key, store: true }), { code: "POLICY_WITHDRAWN" });
  }
  assert.equal((await attestryJson("notarize", small, "--store", "--revive")).values[0].wasWithdrawn, true);
});

test("a replaced version can be stored later, and stays replaced", async () => {
  for (const name of ["history-1.txt", "history-2.txt"]) write(name);
  await attestry("notarize", "history-1.txt");
  await attestry("notarize", "history-2.txt", "--supersedes", "history-1.txt.proof", "--reason", reason);

  const { code, values } = await attestryJson("notarize", "history-1.txt", "--store");
  assert.deepEqual([code, typeof values[0].object], [0, "string"]);
  assert.equal((await attestryJson("verify", "history-1.txt")).values[0].verdict, "superseded");
});

test("with a token, the refusal of a large file is the error that the caller gets", async () => {
  write("large.bin", new Uint8Array(9_000_000));
  const options = { ...signers.token, store: true, token: "unknown" };
  await assert.rejects(notarize(join(home, "large.bin"), options), { code: "POLICY_UNAUTHORISED" });
});

test("--force on a folder revives nothing, keeps each record number, and adds no second version", async () => {
  const subjectOf = (name: string) => parseProofFile(read(`${name}.proof`)).statement.subject;
  for (const [store, folder] of [
    [[], "forced"],
    [["--store"], "stored"],
  ] as const) {
    const [fraud, kept, edited] = ["fraud", "kept", "edited"].map((name) => `${folder}/${name}.txt`) as [
      string,
      string,
      string,
    ];
    for (const name of [fraud, kept, edited]) write(name);
    write(`${folder}.csv`, `file,record\n${[fraud, kept, edited].map((name) => `${name},no. ${name}\n`).join("")}`);
    await attestry("notarize", "--list", `${folder}.csv`);
    await attestry("revoke", fraud, "--reason", "fraud");
    write(edited, `${edited}, changed`);

    const { code, values } = await attestryJson("notarize", folder, "--force", ...store);
    const results = Object.fromEntries(values.map(({ file, status, error }) => [file, error?.code ?? status]));
    assert.deepEqual(results, { [fraud]: "POLICY_WITHDRAWN", [kept]: "notarized", [edited]: "POLICY_NUMBER_TAKEN" });
    assert.deepEqual([code, await verdictOf(read(fraud)), subjectOf(kept)], [2, "revoked", `no. ${kept}`]);

    for (const many of [[folder], [`${folder}/*.txt`], ["--list", `${folder}.csv`], [fraud, folder]])
      assert.match((await attestry("notarize", ...many, "--revive", ...store)).stderr, /name one by one/);
    assert.equal((await attestryJson("notarize", fraud, "--revive", ...store)).values[0].wasWithdrawn, true);
    assert.deepEqual([await verdictOf(read(fraud)), subjectOf(fraud)], ["verified", `no. ${fraud}`]);
  }
});

test("seal keeps the record number with --force, and revives only with --revive", async () => {
  const subjectOf = async () => (await verifyFile(read("bond.sealed.pdf"), user)).statement?.subject;
  write("bond.pdf", testPdf("bond"));
  await attestry("seal", "bond.pdf", "--subject", "B-1");
  await attestry("seal", "bond.pdf", "--force");
  assert.equal(await subjectOf(), "B-1");

  await attestry("revoke", "bond.sealed.pdf", "--reason", reason);
  assert.match((await attestry("seal", "bond.pdf", "--force")).stderr, /revoked.*--revive/);
  assert.match((await attestry("seal", ".", "--force", "--revive")).stderr, /name one by one/);
  await attestry("seal", "bond.pdf", "--force", "--revive");
  assert.deepEqual([await verdictOf(read("bond.sealed.pdf")), await subjectOf()], ["verified", "B-1"]);
});

test("in a folder of many files, only the revoked one is skipped", async () => {
  for (let number = 0; number < 20; number++) write(`batch/${number}.txt`);
  await attestry("notarize", "batch");
  await attestry("revoke", "batch/7.txt", "--reason", reason);
  for (let number = 0; number < 40; number++) write(`batch-copy/${number}.txt`, `batch/${number}.txt`);

  const { withdrawn, files } = await notarizeFolder(join(home, "batch-copy"), signers.key);
  assert.deepEqual([withdrawn, files.length], [[join(home, "batch-copy/7.txt")], 39]);
});

test("a copy that is registered while its file is being revoked is revoked too", async () => {
  const bytes = write("permit 9.txt");
  const { proof } = await notarize(bytes, signers.key);
  // The key is first used when the revocation has been planned.
  let copy: Promise<unknown> | undefined;
  const sign = async (data: Uint8Array): Promise<Uint8Array> => {
    copy ??= notarize(bytes, signers.key);
    await copy;
    return signers.key.key.sign(data);
  };
  await revoke(proof, { ...signers.key, key: { publicKey: signers.key.key.publicKey, sign }, reason });
  assert.equal(await verdictOf(bytes), "revoked");
});

test("the routes for tokens refuse withdrawn content without revive, and the rest of a batch is registered", async () => {
  const [sha256, otherHash] = ["permit 2", "permit 3"].map((text) => createHash("sha256").update(text).digest("hex"));
  const [unnumbered, numbered] = [
    await post("/v1/notarize", { sha256 }),
    await post("/v1/notarize", { sha256, subject: "P-2" }),
  ];
  assert.deepEqual((await post("/v1/revoke", { entry: numbered.entry, reason })).alsoEnded, [unnumbered.entry]);

  assert.equal((await post("/v1/notarize", { sha256 })).code, "POLICY_WITHDRAWN");
  const { results } = await post("/v1/notarize/batch", { files: [{ sha256 }, { sha256: otherHash }] });
  assert.deepEqual([results[0].error.code, typeof results[1].entry], ["POLICY_WITHDRAWN", "number"]);
  await post("/v1/notarize", { sha256, revive: true });
  assert.equal(await verdictOf(Buffer.from("permit 2")), "verified");
});

test("if a changed file was forced, a correction replaces the version that was handed out", async () => {
  const handedOut = write("orders/5.txt", "pay 9,000");
  await attestry("notarize", "orders");
  const corrected = write("orders/5.txt", "pay 900");
  await attestry("notarize", "orders/5.txt", "--force");
  assert.match(
    (await attestry("revoke", "orders/5.txt", "--reason", reason)).stderr,
    /Nothing was revoked.*another version/,
  );

  const correct = () =>
    attestryJson("notarize", "orders/5.txt", "--supersedes", "orders/5.txt.proof", "--reason", reason);
  const { index, ended } = (await correct()).values[0];
  assert.equal(ended[0].index, parseProofFile(read("orders/5.txt.proof.1")).receipts[0]?.index);
  assert.deepEqual([await verdictOf(handedOut), await verdictOf(corrected)], ["superseded", "verified"]);
  assert.equal((await correct()).values[0].index, index, "repeating the command registers nothing");
});

for (const [name, signer] of Object.entries(signers)) {
  const versionsOf = (title: string) =>
    [1, 2, 3].map((number) => Buffer.from(`${name} ${title} ${number}`)) as [Buffer, Buffer, Buffer];

  test(`with a ${name}, a replacement keeps its record number, and of two rivals only one is registered`, async () => {
    const [first, ...rivals] = versionsOf("deed");
    const supersedes = { proof: (await notarize(first, { ...signer, subject: "4711" })).proof, reason };
    await assert.rejects(notarize(rivals[0], { ...signer, supersedes, subject: "4712" }), /keeps its record number/);

    const results = await Promise.allSettled(rivals.map((bytes) => notarize(bytes, { ...signer, supersedes })));
    const outcomes = results.map((result) =>
      result.status === "fulfilled" ? parseProofFile(result.value.proof).statement.subject : result.reason.code,
    );
    assert.deepEqual(outcomes.toSorted(), ["4711", "CONFLICT_EXISTS"]);
  });

  test(`with a ${name}, the same content under another number needs all or only`, async () => {
    const [form] = versionsOf("form");
    const proofs = await Array.fromAsync(
      ["A", "B", "C"],
      async (subject) => (await notarize(form, { ...signer, subject })).proof,
    );
    const [a, b] = proofs as [Uint8Array, Uint8Array];
    const listVerdicts = () =>
      Array.fromAsync(proofs, async (proof) => (await verifyFile(form, { ...user, proof })).verdict);

    await assert.rejects(revoke(a, { ...signer, reason }), /stay in force: entry \d+ \(the same document, record B\)/);
    await revoke(a, { ...signer, reason, only: true });
    assert.deepEqual(await listVerdicts(), ["revoked", "verified", "verified"]);
    const withoutProof = await verifyFile(form, user);
    assert.deepEqual([withoutProof.standing.state, withoutProof.statement?.subject], ["in_force", "B"]);
    assert.match(withoutProof.warnings.join(), /revoked an earlier registration of this content/);

    await revoke(b, { ...signer, reason, all: true });
    assert.deepEqual(await listVerdicts(), ["revoked", "revoked", "revoked"]);
    assert.equal(await verdictOf(form), "revoked");
  });
}

test("revoking a PDF ends its sealed copies, leaves the record's other pages in force, and stops further sealing", async () => {
  write("permit.pdf", testPdf("permit 7"));
  const plan = write("plan.pdf", testPdf("plan 7"));
  await attestry("notarize", "permit.pdf", "plan.pdf", "--subject", "P-7");
  await attestry("seal", "permit.pdf", "--subject", "P-7", "--print-address", portal, "--out", "outbox/numbered.pdf");
  await attestry("seal", "permit.pdf", "--print-address", portal, "--out", "outbox/unnumbered.pdf");

  const { stdout, stderr } = await attestry("revoke", "permit.pdf", "--reason", reason);
  assert.equal(stdout.match(/a sealed copy, is revoked as well/g)?.length, 2);
  assert.match(stderr, /stay in force: entry \d+ \(record P-7\)\./);
  const verdicts = await Array.fromAsync([read("outbox/numbered.pdf"), read("outbox/unnumbered.pdf"), plan], verdictOf);
  assert.deepEqual(verdicts, ["revoked", "revoked", "verified"]);

  for (const options of [[], ["--print-address", `${portal}/new`]])
    assert.equal(
      (await attestryJson("seal", "permit.pdf", "--force", ...options)).values[0].error.code,
      "POLICY_WITHDRAWN",
    );
});

test("revoking a sealed copy ends its original", async () => {
  const original = write("lease.pdf", testPdf("lease 8"));
  await attestry("notarize", "lease.pdf");
  await attestry("seal", "lease.pdf", "--print-address", portal, "--out", "outbox/lease.pdf");
  await attestry("revoke", "outbox/lease.pdf", "--reason", reason);
  assert.equal(await verdictOf(original), "revoked");
});

test("a file that differs from the proof beside it is not revoked, and a folder replaces nothing", async () => {
  const notarized = write("letters/a.txt");
  await attestry("notarize", "letters");
  write("letters/a.txt", "another letter");
  write("letters/b.txt");
  assert.match((await attestry("revoke", "letters/a.txt", "--reason", reason)).stderr, /differs from the file/);
  const { stderr } = await attestry("notarize", "letters", "--supersedes", "letters/a.txt.proof", "--reason", reason);
  assert.match(stderr, /accepts one file/);
  assert.equal(await verdictOf(notarized), "verified");
});

test("a moved file is stored once, and erased content comes back only with --revive", async () => {
  const store = async (...args: string[]) => (await attestryJson("notarize", "--store", ...args)).values[0];
  write("statement.txt");
  const { object } = await store("statement.txt");
  for (const suffix of ["", ".proof"]) rename(`statement.txt${suffix}`, `moved.txt${suffix}`);
  assert.deepEqual([(await store("moved.txt")).object, (await store("moved.txt")).status], [object, "already"]);

  await attestry("vault", "erase", "moved.txt", "--order", "order 12", "--purpose", "expunged", "--yes");
  write("2026/copy.txt", "statement.txt");
  assert.deepEqual([(await store("moved.txt")).status, (await store("2026")).status], ["erased", "erased"]);
  for (const path of ["2026", "moved.txt"]) assert.equal((await store(path, "--force")).status, "erased");
  assert.equal((await store("2026/copy.txt", "--revive")).wasErased, true);
});

test("an erased file that is too large to be hashed first is not stored again", async () => {
  write("video.bin");
  truncateSync(join(home, "video.bin"), 33 * 1024 * 1024);
  await attestry("notarize", "--store", "video.bin");
  await attestry("vault", "erase", "video.bin", "--order", "order 13", "--purpose", "expunged", "--yes");
  rename("video.bin", "renamed.bin");
  assert.equal((await attestryJson("notarize", "--store", "renamed.bin")).values[0].status, "erased");
  assert.equal(
    (await attestryJson("vault", "get", "renamed.bin", "--out", "x", "--purpose", "check")).values[0].error.code,
    "POLICY_ERASED",
  );
});

test("a file name that was reused for another document ends that document only with --all", async () => {
  const first = write("scan.txt", "Miller's deed");
  await attestry("notarize", "scan.txt", "--subject", "A-101");
  write("scan.txt", "Okafor's deed");
  await attestry("notarize", "scan.txt", "--subject", "A-101", "--force", "--add-page");

  const replace = ["notarize", "scan.txt", "--supersedes", "scan.txt.proof", "--type", "text/csv"];
  for (const args of [replace, ["revoke", "scan.txt"]])
    assert.match(
      (await attestry(...args, "--reason", reason)).stderr,
      /another version with this file name, record A-101/,
    );
  const renumbered = await attestry(...replace, "--reason", reason, "--only", "--subject", "A-102", "--force");
  assert.match(renumbered.stderr, /keeps its record number, A-101/);
  assert.equal((await attestry(...replace, "--reason", reason, "--only")).code, 0);
  assert.equal(await verdictOf(first), "verified");
});

test("a file that changed twice needs --all, and keeps its record number", async () => {
  const versions = [];
  for (const options of [[], ["--force", "--add-page"], ["--force", "--add-page"]]) {
    versions.push(write("twice.txt", `draft ${versions.length}`));
    await attestry("notarize", "twice.txt", "--subject", "AA-1", ...options);
  }
  const replace = (...options: string[]) =>
    attestry("notarize", "twice.txt", "--reason", reason, "--supersedes", ...options);
  assert.match((await replace("twice.txt.proof.2")).stderr, /Nothing was replaced.*record AA-1/);

  await replace("twice.txt.proof", "--all");
  assert.deepEqual(await Array.fromAsync(versions, verdictOf), ["superseded", "superseded", "verified"]);
  assert.equal(parseProofFile(read("twice.txt.proof")).statement.subject, "AA-1");
});

test("a PDF that was numbered only when it was sealed, or never notarized, cannot outlive its sealed copy", async () => {
  for (const name of ["notice", "waiver"]) write(`${name}.pdf`, testPdf(name));
  await attestry("notarize", "notice.pdf");
  for (const name of ["notice", "waiver"])
    await attestry("seal", `${name}.pdf`, "--subject", name, "--print-address", portal, "--out", `outbox/${name}.pdf`);

  assert.match(
    (await attestry("revoke", "notice.pdf", "--reason", reason)).stderr,
    /Nothing was revoked.*record notice/,
  );
  await attestry("revoke", "notice.pdf", "--reason", reason, "--all");
  assert.equal(await verdictOf(read("outbox/notice.pdf")), "revoked");

  await attestry("revoke", "outbox/waiver.pdf", "--reason", reason);
  assert.equal((await attestryJson("notarize", "waiver.pdf")).values[0].status, "withdrawn");
});

test("repeating a stored replacement stores nothing more", async () => {
  write("plat-1.txt");
  write("plat-2.txt");
  await attestry("notarize", "plat-1.txt");
  const args = ["notarize", "plat-2.txt", "--store", "--supersedes", "plat-1.txt.proof", "--reason", reason];
  const [first, second] = [(await attestryJson(...args)).values[0], (await attestryJson(...args)).values[0]];
  assert.deepEqual([first.status, second.status, second.object], ["notarized", "already", first.object]);

  await attestry("revoke", "plat-2.txt", "--reason", reason);
  assert.equal((await attestryJson(...args)).values[0].status, "withdrawn");
});

test("a stored correction that is repeated with --all ends the earlier versions, and has a proof in force", async () => {
  const versions = await Array.fromAsync([1, 2, 3], async (number) => {
    const bytes = write("survey.txt", `survey, version ${number}`);
    await attestry("notarize", "survey.txt", "--force");
    return bytes;
  });
  write("survey.txt", "the corrected survey");
  for (const scope of ["--only", "--all"])
    await attestry("notarize", "survey.txt", "--store", "--supersedes", "survey.txt.proof", "--reason", reason, scope);

  assert.deepEqual(await Array.fromAsync(versions, verdictOf), ["superseded", "superseded", "superseded"]);
  assert.equal((await attestry("verify", "survey.txt", "--in-force")).code, 0);
  assert.equal((await attestryJson("notarize", "survey.txt", "--store")).values[0].status, "already");
});

test("repeating a correction leaves an unrelated file with the same name in force", async () => {
  const unrelated = write("intake.txt", "a permit");
  await attestry("notarize", "intake.txt");
  write("intake.txt", "a lease");
  await attestry("notarize", "intake.txt", "--force");
  write("intake.txt", "the corrected lease");
  const args = ["notarize", "intake.txt", "--supersedes", "intake.txt.proof", "--reason", reason];
  const { index } = (await attestryJson(...args, "--only")).values[0];

  for (const scope of [[], ["--only"]]) assert.equal((await attestryJson(...args, ...scope)).values[0].index, index);
  assert.equal(await verdictOf(unrelated), "verified");
});

test("a PDF that was sealed under a wrong number can be sealed again after revoke --only", async () => {
  write("easement.pdf", testPdf("easement"));
  const seal = (subject: string) =>
    attestry("seal", "easement.pdf", "--subject", subject, "--print-address", portal, "--force");
  await seal("E-wrong");
  await attestry("revoke", "easement.sealed.pdf", "--reason", "wrong number", "--only");

  assert.equal((await seal("E-right")).code, 0);
  assert.equal(await verdictOf(read("easement.sealed.pdf")), "verified");
});

test("the route that revokes names the entry that would stay in force", async () => {
  const sha256 = "ab".repeat(32);
  const [first, second] = await Array.fromAsync(["T-3", "T-4"], (subject) => post("/v1/notarize", { sha256, subject }));
  const { code, detail } = await post("/v1/revoke", { entry: first.entry, reason });
  assert.equal(code, "CONFLICT_EXISTS");
  assert.match(detail, new RegExp(`entry ${second.entry} \\(the same document, record T-4\\)\\. Add "all": true`));
  assert.deepEqual((await post("/v1/revoke", { entry: first.entry, reason, only: true })).stillInForce, [second.entry]);
});
