/** Reads, hashes and writes a sample, which is a file or a folder. */
import { createHash } from "node:crypto";
import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join, relative, sep } from "node:path";
import { renameFile, writeAtomically } from "@attestry/files";
import { fallbackIf, isMissing } from "../../packages/core/src/fallback.ts";

/** A file's bytes, or a folder's files by their paths, with forward slashes. */
export type SampleContent = Uint8Array | ReadonlyMap<string, Uint8Array>;

/** SHA-256, in hexadecimal. That of a folder covers the lines that `sha256sum` prints for its files, sorted by path. */
export function digestOf(content: SampleContent): string {
  if (content instanceof Uint8Array) return createHash("sha256").update(content).digest("hex");
  const files = [...content].sort(([one], [other]) => (one < other ? -1 : 1));
  return digestOf(Buffer.from(files.map(([path, bytes]) => `${digestOf(bytes)}  ${path}\n`).join("")));
}

/** Undefined if nothing is at that path. */
export async function readSample(path: string): Promise<SampleContent | undefined> {
  const status = await stat(path).catch(fallbackIf(isMissing, undefined));
  if (status === undefined) return undefined;
  if (!status.isDirectory()) return readFile(path);
  const files = new Map<string, Uint8Array>();
  for (const entry of await readdir(path, { recursive: true, withFileTypes: true })) {
    const file = join(entry.parentPath, entry.name);
    if (!entry.isDirectory()) files.set(relative(path, file).replaceAll(sep, "/"), await readFile(file));
  }
  return files;
}

/** The path must be free. The sample appears there whole, or not at all. */
export async function writeSample(path: string, content: SampleContent): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  if (content instanceof Uint8Array) return writeAtomically(path, content);
  const workFolder = await mkdtemp(join(dirname(path), ".partial-"));
  try {
    const folder = join(workFolder, "sample");
    for (const [name, bytes] of content) {
      await mkdir(dirname(join(folder, name)), { recursive: true });
      await writeFile(join(folder, name), bytes);
    }
    await renameFile(folder, path);
  } finally {
    await rm(workFolder, { recursive: true, force: true });
  }
}
