import assert from "node:assert/strict";
import { statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { sha256, signStatement } from "@attestry/core";
import { makeFolder } from "@attestry/files";
import { testSigner } from "../../core/test-kit/log.ts";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { createFileNamer, type FileNameOptions } from "./file-names.ts";

function createOptions(t: TestContext): FileNameOptions {
  return { device: "unit", folder: temporaryFolder(t), data: join(temporaryFolder(t), "data"), arePublic: false };
}

async function writeProof({ folder }: FileNameOptions, name: string, subject: string): Promise<void> {
  makeFolder(join(folder, "DCIM"));
  const claims = { issuer: "https://police.example.gov", issuedAt: 1, digest: sha256(Uint8Array.of(1)), subject };
  writeFileSync(join(folder, name), await signStatement(claims, testSigner()));
}

const stemOf = (name: string): string => name.replace(/\.\w+$/, "");

test("a hidden name keeps only an extension that looks like a format's", (t) => {
  const nameOf = createFileNamer(createOptions(t));
  const endings = {
    "Jane_Roe/A.MP4": /^\.MP4$/,
    "Jane_Roe.geojson": /^\.geojson$/,
    Jane_Roe: /^$/,
    "Jane.Roe/A": /^$/,
    "Jane.Roe": /^\.x[0-9a-f]{7}$/,
    "Interview.jane_roe": /^\.x[0-9a-f]{7}$/,
    "Interview.of Jane Roe": /^$/,
    [`${"é\u202e".repeat(400)}.wav`]: /^\.wav$/,
  };
  for (const [file, ending] of Object.entries(endings))
    assert.match(nameOf(file).replace(/^file-[0-9a-f]{16}/, ""), ending, file);
});

test("files with one stem share a hidden stem, also after a restart; nobody without the key can guess it", (t) => {
  const options = createOptions(t);
  const stem = stemOf(createFileNamer(options)("DCIM/A.MP4"));
  assert.equal(createFileNamer(options)("DCIM/A.SRT"), `${stem}.SRT`);
  assert.notEqual(stemOf(createFileNamer(options)("OTHER/A.MP4")), stem);
  assert.notEqual(stemOf(createFileNamer({ ...options, device: "other" })("DCIM/A.MP4")), stem);
  assert.notEqual(stemOf(createFileNamer(createOptions(t))("DCIM/A.MP4")), stem);
  assert.equal(statSync(join(options.data, "file-names.key")).mode & 0o777, 0o600);
});

test("a stem keeps the form in which this device signed it, without the key and whatever the option says", async (t) => {
  const options = createOptions(t);
  await writeProof(options, "DCIM/A.MP4.proof", "unit/file-0123456789abcdef.MP4");
  await writeProof(options, "DCIM/OLD.MP4.proof.1", "unit#2/DCIM/OLD.MP4");
  await writeProof(options, "DCIM/B.MP4.proof", "other/DCIM/B.MP4");
  writeFileSync(join(options.folder, "DCIM/C.MP4.proof"), "damaged");
  for (const arePublic of [false, true]) {
    const nameOf = createFileNamer({ ...options, arePublic });
    assert.equal(nameOf("DCIM/A.SRT"), "file-0123456789abcdef.SRT");
    assert.equal(nameOf("DCIM/OLD.SRT"), "DCIM/OLD.SRT");
    for (const file of ["DCIM/B.SRT", "DCIM/C.SRT"]) assert.equal(nameOf(file) === file, arePublic, file);
  }
});

test("a damaged key is refused, since an empty one would hide nothing", (t) => {
  const options = createOptions(t);
  makeFolder(options.data);
  writeFileSync(join(options.data, "file-names.key"), "");
  assert.throws(() => createFileNamer(options)("A.MP4"), { code: "FATAL_CORRUPT" });
});
