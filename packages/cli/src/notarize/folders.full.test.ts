/** Folders that are verified as a whole: BagIt bags, and case folders with a manifest. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import {
  appendFileSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, relative } from "node:path";
import { test } from "node:test";
import { testMail, testZip } from "../../../core/test-kit/containers.ts";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { run, runJson, startSuite } from "../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const at = (name: string): string => join(home, name);
const attestry = (...args: string[]) => runJson([...args, ...notaryArgs], { home });

function write(...names: string[]): void {
  for (const name of names) {
    mkdirSync(dirname(at(name)), { recursive: true });
    writeFileSync(at(name), `the content of ${name}`);
  }
}

/** The exit code, and each verdict other than `verified`. */
const faults = (...args: string[]) => faultsWith([], ...args);

async function faultsWith(options: readonly string[], ...args: string[]): Promise<unknown[]> {
  const where = options.includes("--offline") ? ["--data", notary.data] : notaryArgs;
  const { code, values } = await runJson(["verify", ...args, ...options, ...where], { home });
  return [code, ...values.flatMap(({ file, verdict }) => (verdict === "verified" ? [] : `${file} ${verdict}`))];
}

const bagit = join(import.meta.dirname, "../../../../.nodes/bagit/bin/bagit.py");
const runBagit = (...args: string[]): unknown => execFileSync(bagit, args, { cwd: home, stdio: "pipe" });

test("a bag stays valid for bagit-python, also with proofs and another bag in its payload", {
  skip: !existsSync(bagit) && "needs bagit-python: .ci/tools programs",
}, async () => {
  write("loc/early.txt", "loc/Peña/late.txt", "loc/inner/a.txt");
  await attestry("notarize", "loc/early.txt");
  runBagit("loc/inner");
  runBagit("loc");
  for (const args of [["loc/data/inner"], ["loc/data/early.txt", "--force"], ["loc", "--manifest"]])
    assert.equal((await attestry("notarize", ...args)).code, 0);
  assert.equal((await attestry("notarize", "loc/data/inner", "--manifest")).code, 2);
  runBagit("--validate", "loc", "loc/data/inner");
  assert.deepEqual(await faults("loc", "--manifest"), [0]);
});

test("a bag's proofs are outside its payload, and the commands find them there", async () => {
  write("bag/bagit.txt", "bag/data/a.txt", "bag/data/b/c.txt", "bag/data/d.txt");
  await attestry("notarize", "bag");
  assert.deepEqual(
    globSync("**/*.proof", { cwd: at("bag") }).sort(),
    ["bagit.txt", "data/a.txt", "data/b/c.txt", "data/d.txt"].map((name) => `attestry-proofs/${name}.proof`),
  );
  const { values } = await attestry("verify", "bag/data/a.txt");
  assert.deepEqual([values[0].verdict, values[0].proof], ["verified", "bag/attestry-proofs/data/a.txt.proof"]);
  await attestry("revoke", "bag/data/a.txt", "--reason", "issued in error");
  rmSync(at("bag/data/b"), { recursive: true });
  writeFileSync(at("bag/data/d.txt"), "changed");
  for (const folder of ["bag", "bag/data"])
    assert.deepEqual(await faults(folder), [
      1,
      "bag/data/a.txt revoked",
      "bag/data/d.txt altered",
      "bag/data/b/c.txt not_found",
    ]);
});

const remove = (name: string): void => {
  for (const one of [name, `${name}.proof`]) rmSync(at(one));
};

test("a manifest reveals an added file, and one removed with its proof, also in an archive", async () => {
  write("case/a.txt", "case/photos/4.jpg", "case/photos/5.jpg", "case/b.txt");
  await attestry("notarize", "case/photos", "--manifest");
  const refused = await attestry("notarize", "case", "--manifest", "--subject", "2026-1187");
  assert.equal(refused.code, 2, "the photos' proofs have no record number");
  assert.ok(!existsSync(at("case/attestry-manifest.txt")), "it must list every file");
  await attestry("notarize", "case", "--manifest");
  assert.deepEqual(await faults("case", "--manifest"), [0]);

  remove("case/a.txt");
  write("case/note.txt");
  writeFileSync(at("case/b.txt"), "changed");
  await attestry("notarize", "case/note.txt", "case/b.txt", "--force", "--subject", "2026-1187", "--add-page");
  const names = globSync("case/**/*.*", { cwd: home });
  writeFileSync(at("case.zip"), testZip(names.map((name) => [name, readFileSync(at(name))])));
  const manifest = { listed: 5, missing: ["a.txt"], added: ["note.txt"], changed: ["b.txt"], unchecked: [] };
  for (const path of ["case", "case.zip"]) {
    const { code, values } = await attestry("verify", path, "--manifest");
    const negative = values.filter(({ verdict }) => verdict !== "verified");
    assert.deepEqual([code, ...negative.map((one) => [one.verdict, one.manifest])], [1, ["altered", manifest]]);
  }
  const { stdout } = await run(["verify", "case", "--offline", "--data", at("reader")], { home });
  assert.match(stdout, /attestry-manifest\.txt: ALTERED\..*\n.*\n {2}missing +a\.txt\n {2}added +note\.txt\n/);

  remove("case/attestry-manifest.txt");
  assert.deepEqual(await faults("case"), [0]);
  assert.deepEqual(await faults("case", "--manifest"), [1, "case/attestry-manifest.txt not_found"]);
});

test("a folder or archive fails if its manifest was removed too, also for files that had their proofs before", async () => {
  write("robbery/1.txt", "robbery/2.txt", "robbery/photos/3.txt", "arson/1.txt", "arson/2.txt", "loose/1.txt");
  await attestry("notarize", "arson", "loose");
  for (const folder of ["robbery", "arson"]) assert.equal((await attestry("notarize", folder, "--manifest")).code, 0);
  assert.deepEqual(await faults("robbery", "arson", "loose"), [0]);
  assert.deepEqual(await faults("robbery/photos"), [0], "a subfolder is a question of its own");

  for (const folder of ["robbery", "arson"]) {
    for (const path of globSync(at(`${folder}/{2.txt,attestry-manifest.txt}*`))) rmSync(path);
    for (const options of [[], ["--offline"], ["--genuine"]])
      assert.deepEqual(await faultsWith(options, folder), [1, `${folder}/attestry-manifest.txt not_found`]);
    assert.deepEqual(await faults(`${folder}/1.txt`), [0], "a named file claims no folder");

    const files = ["1.txt", "1.txt.proof"].map((name) => [name, readFileSync(at(`${folder}/${name}`))] as const);
    writeFileSync(at("rest.zip"), testZip(files));
    writeFileSync(at("rest.eml"), testMail(files));
    assert.deepEqual(await faults("rest.zip"), [1, "rest.zip/attestry-manifest.txt not_found"]);
    assert.deepEqual(await faults("rest.eml"), [0]);
  }

  for (const path of globSync(at("robbery/**/*.proof"))) rmSync(path);
  assert.deepEqual(await faults("robbery"), [1, "robbery/attestry-manifest.txt not_found"], "the log has the mark");
});

test("a manifest is compared with its folder if it is one of the named files, or above the named folder", async () => {
  write("fraud/1.txt", "fraud/2.txt", "fraud/photos/3.txt", "fraud/photos/4.txt");
  await attestry("notarize", "fraud", "--manifest");
  const allNames = () => globSync("fraud/*", { cwd: home });
  assert.deepEqual(await faults(...allNames()), [0]);

  for (const path of globSync(at("fraud/2.txt*"))) rmSync(path);
  for (const names of [allNames(), ["fraud/*"]])
    assert.deepEqual(await faults(...names), [1, "fraud/attestry-manifest.txt altered"]);
  assert.deepEqual(await faults("fraud/photos"), [0], "the subfolder is whole");

  for (const path of globSync(at("fraud/photos/4.txt*"))) rmSync(path);
  assert.deepEqual(await faults("fraud/photos"), [1, `${at("fraud/attestry-manifest.txt")} altered`]);

  for (const path of globSync(at("fraud/attestry-manifest.txt*"))) rmSync(path);
  write("fraud/attestry-manifest.txt");
  assert.deepEqual(await faults("fraud/photos"), [1, `${at("fraud/attestry-manifest.txt")} not_found`]);
  rmSync(at("fraud/attestry-manifest.txt"));
  mkdirSync(at("fraud/attestry-manifest.txt"));
  assert.deepEqual(await faults("fraud/photos"), [1, "fraud/photos/attestry-manifest.txt not_found"]);
});

test("a named file beside a manifest is checked, and a subfolder is compared whatever is left of it", async () => {
  write("theft/1.txt", "theft/photos/2.txt", "other/3.txt", "forged.txt");
  await attestry("notarize", "theft", "--manifest");
  await attestry("notarize", "other");
  const named = ["theft/attestry-manifest.txt", "theft/1.txt"];
  assert.equal((await faults(...named, "theft/none.txt"))[0], 2);
  symlinkSync(at("forged.txt"), at("theft/link.txt"));
  assert.equal((await faults(...named, "theft/link.txt"))[0], 1);

  cpSync(at("other"), at("theft/unlisted"), { recursive: true });
  assert.deepEqual(await faults("theft/unlisted"), [0], "the manifest above says nothing about this folder");
  rmSync(at("theft/photos"), { recursive: true });
  cpSync(at("other"), at("theft/photos"), { recursive: true });
  assert.deepEqual(await faults("theft/photos"), [1, `${at("theft/attestry-manifest.txt")} altered`]);

  write("apart/photos/4.txt");
  await attestry("notarize", "apart", "--manifest", "--out", "kept-apart");
  assert.deepEqual(await faultsWith(["--offline"], "apart/photos", "--proof", "kept-apart/photos"), [0]);
});

test("an archived folder stays genuine when its list is replaced, and a sealed PDF needs no list", async () => {
  write("deeds/1.txt", "deeds/2.txt", "inbox/note.txt");
  writeFileSync(at("deeds/deed.pdf"), testPdf("Deed"));
  await attestry("notarize", "deeds", "--manifest");
  cpSync(at("deeds"), at("archived"), { recursive: true });
  write("deeds/3.txt");
  await attestry("notarize", "deeds", "--manifest");
  assert.deepEqual(await faults("archived"), [1, "archived/attestry-manifest.txt superseded"]);
  assert.equal((await faults("archived", "--genuine"))[0], 0);
  for (const path of globSync(at("archived/2.txt*"))) rmSync(path);
  assert.equal((await faults("archived", "--genuine"))[0], 1);

  await attestry("notarize", "inbox");
  assert.equal((await attestry("seal", "deeds/deed.pdf", "--out", "inbox/deed.pdf")).code, 0);
  assert.deepEqual(await faults("inbox"), [0]);
});

test("a manifest covers every file whatever its name, in a folder or an archive", async () => {
  write(
    "box/a.txt",
    "box/.git/HEAD",
    "box/a.txt.proof",
    "box/attestry-manifest.txt",
    "box/attestry-manifest.txt.proof",
  );
  await attestry("notarize", "box", "--manifest", "--reason", "both proofs were damaged");
  assert.deepEqual(await faults("box", "--manifest"), [0], "the damaged proofs are saved and listed");

  cpSync(at("box/a.txt.proof"), at("box/a.txt.proof.2"));
  writeFileSync(at("box/.DS_Store"), "\0\0\0\x01Bud1");
  const added = ["._a.txt", ".b.spool", ".git/b.pdf", "Thumbs.db", "__MACOSX/c/d.pdf", "a.txt.proof.3", "~$deed.pdf"];
  write(...added.map((name) => `box/${name}`));
  writeFileSync(at("box/x.proof.1"), Buffer.from("d284", "hex"));
  writeFileSync(at("box/a.txt.proof.1"), "changed");
  const files = readdirSync(at("box"), { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  const paths = files.map(({ parentPath, name }) => join(parentPath, name));
  const zip = testZip(paths.map((path) => [relative(home, path), readFileSync(path)]));
  writeFileSync(at("box.eml"), testMail([["box.zip", zip]]));
  for (const path of ["box", "box.eml"]) {
    const { verdict, manifest } = (await attestry("verify", path)).values.find((one) => one.manifest);
    assert.deepEqual(
      [verdict, manifest.added.sort(), manifest.changed, manifest.missing],
      ["altered", [...added, "x.proof.1"].sort(), ["a.txt.proof.1"], []],
    );
  }
});

test("a new manifest supersedes the earlier one, and needs --reason to drop a missing file", async () => {
  const list = "file/attestry-manifest.txt";
  const update = async (...args: string[]) => (await attestry("notarize", "file", "--manifest", ...args)).values.at(-1);
  write("file/a.txt", "file/b.txt");
  await update("--subject", "2026-7");
  assert.equal((await update()).status, "already");
  cpSync(at("file"), at("old"), { recursive: true });
  write("file/c.txt");
  assert.equal((await update()).status, "notarized");
  assert.deepEqual(await faults("old"), [1, "old/attestry-manifest.txt superseded"]);

  remove("file/b.txt");
  assert.match((await update()).error.message, /not replaced: b\.txt is missing\..*--reason/);
  await update("--reason", "exhibit returned");
  const { code, values } = await attestry("verify", "file");
  assert.deepEqual([code, values.at(-1).manifest.listed, values.at(-1).statement.subject], [0, 2, "2026-7"]);

  appendFileSync(at(list), `${"0".repeat(64)}  d.txt\n`);
  assert.match((await update()).error.message, /does not verify/);
  await attestry("notarize", "file", "--force");
  assert.deepEqual(await faults("file"), [1, `${list} altered`]);
});
