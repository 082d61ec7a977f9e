/**
 * Marker files: small files beside a database that say how far it had come, so that an older copy of it is noticed. Each
 * is one line of text, followed by a line with its seal unless it is `log.mark`. The seal is of the kind `mark`, over the
 * file's name and that text (docs/format/administration.md).
 */
import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import { AttestryError, type PublicKey } from "@attestry/core";
import { hasCode } from "@attestry/core/internal/fallback";
import { createLock } from "@attestry/core/lock";
import { writeAtomically } from "@attestry/files";
import { readLegacyMarker } from "./legacy-marker-files.ts";
import { createSealCheck, type SealedContent } from "./row-seal.ts";

export interface MarkerLocation {
  readonly path: string;
  /** The keys whose seals count. */
  readonly keys: readonly PublicKey[];
}

const sealedContentOf = (path: string, text: string): SealedContent => ["mark", basename(path), text];

/**
 * The marker file's text; undefined if there is no file.
 * @throws VERIFY_SIGNATURE if it is damaged or none of the keys sealed it; UNAVAILABLE_STORAGE
 */
export async function readMarker({ path, keys }: MarkerLocation): Promise<string | undefined> {
  const file = await readIfExists(path);
  if (file === undefined) return undefined;

  const text = (await readSealedText({ path, keys }, file)) ?? (await readLegacyMarker(path, file, keys));
  if (text === undefined) throw new AttestryError("VERIFY_SIGNATURE", `${path} is damaged, or has no valid seal.`);
  return text;
}

async function readIfExists(path: string): Promise<Buffer | undefined> {
  try {
    return await readFile(path);
  } catch (cause) {
    if (hasCode("ENOENT")(cause)) return undefined;
    throw new AttestryError("UNAVAILABLE_STORAGE", `${path} cannot be read.`, { cause });
  }
}

/** Undefined unless the file has a valid seal. */
async function readSealedText({ path, keys }: MarkerLocation, file: Buffer | undefined): Promise<string | undefined> {
  const [, text = "", seal] = /^([^\n]*)\n([\w-]+)\n$/.exec(file?.toString() ?? "") ?? [];
  return (await createSealCheck(keys)(sealedContentOf(path, text), seal)) ? text : undefined;
}

/** Replaces the marker file durably, unless it has that text. Calls run one at a time. @throws UNAVAILABLE_STORAGE */
export type WriteMarker = (text: string) => Promise<void>;

/** For the one process that writes the marker file. The first write replaces an invalid or outdated form. */
export function createMarkerWriter(
  { path, keys }: MarkerLocation,
  seal: (content: SealedContent) => Promise<string>,
): WriteMarker {
  const lock = createLock();
  let lastText: string | undefined;
  return (text) =>
    lock.run(async () => {
      lastText ??= await readSealedText({ path, keys }, await readIfExists(path));
      if (text === lastText) return;
      lastText = undefined; // a write that fails may have replaced the file
      const file = `${text}\n${await seal(sealedContentOf(path, text))}\n`;
      await writeAtomically(path, file, { mode: 0o600, sync: "content-and-name", soleWriter: true }).catch((cause) => {
        throw new AttestryError("UNAVAILABLE_STORAGE", `${path} cannot be written.`, { cause });
      });
      lastText = text;
    });
}
