import assert from "node:assert/strict";
import { test } from "node:test";
import { testMail, testZip } from "../../test-kit/containers.ts";
import { isAttestryError } from "../errors.ts";
import { listContents } from "./container.ts";

async function listed(name: string, bytes: Uint8Array): Promise<(string | undefined)[][]> {
  const text = (content: Uint8Array | undefined): string | undefined => content && Buffer.from(content).toString();
  return (await listContents(name, bytes)).map((one) => [one.name, text(one.bytes)?.slice(0, 2), text(one.proof)]);
}

test("documents are paired with their proofs, also in an archive in a mail", async () => {
  const scans = testZip([
    ["a/", ""],
    ["a/Pen\u0303a.pdf", "p1"],
    ["a/Pe\u00f1a.pdf.proof", "proof 1"],
    ["a/Thumbs.db", "x"],
    ["gone.pdf.proof", "proof 2"],
  ]);
  const mail = testMail([
    ["Título.pdf", "t1"],
    ["Título.pdf", "t2"],
    ["~$Título.pdf", "t3"],
    ["scans.zip", scans],
    ["case.zip", scans],
    ["case.zip.proof", "proof 3"],
  ]);
  assert.deepEqual(await listed("mail.EML", mail), [
    ["Título.pdf", "t1", undefined],
    ["Título.pdf", "t2", undefined],
    ["~$Título.pdf", "t3", undefined],
    ["scans.zip/a/Peña.pdf", "p1", "proof 1"],
    ["scans.zip/gone.pdf", undefined, "proof 2"],
    ["case.zip", "PK", "proof 3"],
  ]);
});

test("the proofs of a bag are found in its folder of proofs", async () => {
  const bag = testZip([
    ["b/bagit.txt", "Ba"],
    ["b/data/a.pdf", "a1"],
    ["b/attestry-proofs/bagit.txt.proof", "proof 1"],
    ["b/attestry-proofs/data/a.pdf.proof", "proof 2"],
    ["b/attestry-proofs/data/gone.pdf.proof", "proof 3"],
  ]);
  assert.deepEqual(await listed("bag.zip", bag), [
    ["b/bagit.txt", "Ba", "proof 1"],
    ["b/data/a.pdf", "a1", "proof 2"],
    ["b/data/gone.pdf", undefined, "proof 3"],
  ]);
});

test("an archive that programs could read differently, or that exceeds a limit, is refused", async () => {
  const one = [["deed.pdf", "Price: 250,000; or 1"]] as const;
  const zip = testZip(one);
  const directory = zip.lastIndexOf("PK\x01\x02");
  const zip64Locator = Buffer.from("PK\x06\x07".padEnd(20, "\0"));
  const nested = (depth: number): Uint8Array => (depth === 1 ? zip : testZip([["in.zip", nested(depth - 1)]]));
  assert.equal((await listContents("a.zip", nested(3))).length, 1);
  for (const [reason, bytes] of [
    ["damaged", testZip(one, (length) => length - 6)],
    ["damaged", testZip(one, (length) => length + 1)],
    ["damaged", testZip([...one, ...one])],
    ["damaged", zip.with(30, 0x78)], // another name in the local header
    ["damaged", zip.with(0, 0)], // no local header
    ["damaged", zip.with(8, 0)], // another compression method in the local header
    ["damaged", zip.with(18, 1)], // another length in the local header
    ["damaged", zip.with(8, 0).with(directory + 10, 0)], // not compressed, but with two different lengths
    ["damaged", zip.with(directory, 0)], // no directory
    ["damaged", zip.with(-12, 0)], // more files than the directory declares
    ["damaged", zip.subarray(0, -1)],
    ["unsupported", zip.with(directory + 8, 1)], // encrypted
    ["unsupported", zip.with(directory + 10, 12)], // bzip2
    ["unsupported", Buffer.concat([zip.subarray(0, -22), zip64Locator, zip.subarray(-22)])],
    ["limit", nested(4)],
    ["limit", testZip(one, () => 2 ** 28 + 1)],
    ["limit", testZip(Array.from({ length: 1001 }, (_, at) => [`${at}`, ""] as const))],
  ] as const)
    await assert.rejects(listContents("a.zip", bytes), { code: "USAGE_FILE", data: { reason } });
  for (const at of zip.keys())
    await listContents("a.zip", zip.with(at, 0xff)).catch((error: unknown) =>
      assert.ok(isAttestryError(error), `byte ${at}`),
    );
});
