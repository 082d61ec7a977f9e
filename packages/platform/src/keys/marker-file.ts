/**
 * Marker files: small files beside a database that say how far it had come, so that an older copy of it is noticed. Each
 * is one line of text, followed by a line with its seal unless it is `log.mark`. The seal is of the kind `mark`, over the
 * file's name and that text (docs/format/administration.md).
 */
import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import { AttestryError, type PublicKey } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { createLock } from "@attestry/core/lock";
import { writeAtomically } from "@attestry/files";
import { createSealCheck, type SealedContent } from "./row-seal.ts";

/**
 * The text of a marker file in a released version's form (`app/upgrade/legacy-marker-files.ts`); undefined if none of
 * the keys signed it.
 */
export type LegacyMarkerReader = (file: Buffer, keys: readonly PublicKey[]) => Promise<string | undefined>;

export interface MarkerLocation {
  readonly path: string;
  /** The keys whose seals count. */
  readonly keys: readonly PublicKey[];
  /** Needed unless this version wrote the marker file. */
  readonly readLegacy?: LegacyMarkerReader | undefined;
}

const sealedContentOf = (path: string, text: string): SealedContent => ["mark", basename(path), text];

/**
 * The marker file's text; undefined if there is no file.
 * @throws VERIFY_SIGNATURE if it is damaged or none of the keys sealed it; UNAVAILABLE_STORAGE
 */
export async function readMarker({ path, keys, readLegacy }: MarkerLocation): Promise<string | undefined> {
  const file = await readFile(path).catch((cause: unknown) => {
    if (!hasCode("ENOENT")(cause)) throw new AttestryError("UNAVAILABLE_STORAGE", `${path} cannot be read.`, { cause });
  });
  if (file === undefined) return undefined;
  const [, text = "", seal] = /^([^\n]*)\n([\w-]+)\n$/.exec(file.toString()) ?? [];
  const verifiedText = (await createSealCheck(keys)(sealedContentOf(path, text), seal))
    ? text
    : await readLegacy?.(file, keys);
  if (verifiedText === undefined)
    throw new AttestryError("VERIFY_SIGNATURE", `${path} is damaged, or has no valid seal.`);
  return verifiedText;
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
      lastText ??= await readMarker({ path, keys }).catch(fallbackIf(hasCode("VERIFY_SIGNATURE"), undefined));
      if (text === lastText) return;
      lastText = undefined; // a write that fails may have replaced the file
      const file = `${text}\n${await seal(sealedContentOf(path, text))}\n`;
      await writeAtomically(path, file, { mode: 0o600, sync: "content-and-name", soleWriter: true }).catch((cause) => {
        throw new AttestryError("UNAVAILABLE_STORAGE", `${path} cannot be written.`, { cause });
      });
      lastText = text;
    });
}
