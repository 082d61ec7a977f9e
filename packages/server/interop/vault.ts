/**
 * Checks the vault's format: Tink decrypts our objects, we decrypt Tink's, and the format's documentation is correct.
 */
import { randomBytes } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isAttestryError } from "@attestry/core";
import * as geometry from "../../vault/src/format/segment-geometry.ts";
import { createSegmentStream, newDataKey, parseHeader } from "../../vault/src/format/segment-stream.ts";
import { newObjectId } from "../../vault/src/objects/object-id.ts";
import { printed, run } from "./processes.ts";
import type { Report } from "./report.ts";
import { pinned, type Toolset } from "./tools.ts";

const { firstPlaintextLength: first, plaintextLength: full, segmentLength } = geometry;
const sizes = [
  0,
  1,
  first - 1,
  first,
  first + 1,
  first + full,
  first + full + 1,
  first + 2 * full,
  first + 3 * full + 7,
];

export async function checkVault(report: Report, python: Toolset, work: string): Promise<void> {
  const folder = join(work, "objects");
  mkdirSync(folder);
  for (const size of sizes) {
    const id = newObjectId();
    const key = newDataKey();
    const plain = randomBytes(size);
    writeFileSync(join(folder, `${id}.key`), key);
    writeFileSync(join(folder, `${id}.plain`), plain);
    writeFileSync(join(folder, `${id}.object`), sealObject(key, id, plain));
  }
  const tink = pinned("tink");
  await report.check(tink, "opens the vault's objects, and refuses them once changed", python, async (commandOf) =>
    printed(await run([...commandOf("tink_objects.py"), folder])),
  );
  await report.check(tink, "seals objects that the vault opens", python, async () => {
    const files = readdirSync(folder).filter((name) => name.endsWith(".tink"));
    if (files.length !== sizes.length) throw new Error(`Tink sealed ${files.length} objects of ${sizes.length}`);
    for (const file of files) checkTheirs(folder, file.replace(".tink", ""));
    return `${files.length} objects, refused under another name`;
  });
  const root = join(import.meta.dirname, "../../..");
  const paths = [join(root, "docs/format/vault.md"), join(root, "examples/decrypt.py"), folder];
  await report.check(pinned("cryptography"), "examples/decrypt.py opens the vault", python, async (commandOf) =>
    printed(await run([...commandOf("vault_example.py"), ...paths])),
  );
}

function checkTheirs(folder: string, id: string): void {
  const read = (kind: string) => readFileSync(join(folder, `${id}.${kind}`));
  const key = read("key");
  const plain = read("plain");
  const object = read("tink");
  if (object.length !== geometry.ciphertextSize(plain.length)) throw new Error(`${id} has ${object.length} bytes`);
  if (!openObject(key, id, object).equals(plain)) throw new Error(`${id} is another plaintext`);
  try {
    openObject(key, newObjectId(), object);
  } catch (error) {
    if (isAttestryError(error) && error.code === "FATAL_CORRUPT") return;
    throw error;
  }
  throw new Error(`${id} opens under another name`);
}

function sealObject(key: Uint8Array, id: string, plain: Uint8Array): Buffer {
  const stream = createSegmentStream(key, id);
  const count = geometry.segmentCount(plain.length);
  const segments = Array.from({ length: count }, (_, index) => {
    const part = plain.subarray(geometry.segmentStart(index), geometry.segmentStart(index + 1));
    return stream.encryptSegment(index, part, index === count - 1);
  });
  return Buffer.concat(segments);
}

function openObject(key: Uint8Array, id: string, object: Uint8Array): Buffer {
  const stream = createSegmentStream(key, id, parseHeader(object));
  const count = Math.ceil(object.length / segmentLength);
  const parts = Array.from({ length: count }, (_, index) => {
    const segment = object.subarray(index * segmentLength, (index + 1) * segmentLength);
    return stream.decryptSegment(index, segment, index === count - 1);
  });
  return Buffer.concat(parts);
}
