/** Reads ZIP archives (PKWARE's APPNOTE), with limits on their unpacked size. */

import { type AttestryError, isAttestryError } from "@attestry/core";
import { crc32 } from "@attestry/core/internal/crc32";
import {
  lengthWithoutPadding,
  locateZipData,
  type ReadAt,
  readZipIndex,
  type ZipIndexEntry,
} from "@attestry/core/internal/zip-index";
import { inflateSync } from "fflate";
import { badFileError } from "../../words/reason.ts";
import { damagedFileError } from "./file-kind.ts";

const maxFiles = 10_000;
/** The maximum number of bytes unpacked at once. Files that are not asked for do not count. */
const maxUnpackedBytes = 500_000_000;
const indexLimits = { maxFiles, maxDirectoryBytes: Infinity, maxUnpackedBytes: Infinity };

export interface ZipArchive {
  /** The file names, without folders and without the metadata files that macOS adds. */
  readonly fileNames: readonly string[];
  /** @throws USAGE_FILE */
  unpack(names: readonly string[]): Record<string, Uint8Array>;
}

/** @throws USAGE_FILE */
export function openZipArchive(bytes: Uint8Array): ZipArchive {
  const readAt: ReadAt = (offset, length) => bytes.subarray(offset, offset + length);
  const entries = withImportErrors(() => readZipIndex(readAt, lengthWithoutPadding(bytes), indexLimits));
  return {
    fileNames: entries.map(({ path }) => path).filter((path) => !/(^|\/)(__MACOSX\/|\._)/.test(path)),
    unpack(names) {
      const requested = entries.filter(({ path }) => names.includes(path));
      if (requested.reduce((sum, { header }) => sum + header.length, 0) > maxUnpackedBytes)
        throw badFileError(["too-large", `archive unpacks to more than ${maxUnpackedBytes / 1e6} MB`]);
      return withImportErrors(() => Object.fromEntries(requested.map((entry) => [entry.path, unpack(readAt, entry)])));
    },
  };
}

/** No file is unpacked beyond its declared length. */
function unpack(readAt: ReadAt, entry: ZipIndexEntry): Uint8Array {
  const { method, compressedLength, length, checksum } = entry.header;
  const data = readAt(locateZipData(readAt, entry), compressedLength);
  const content = method === 0 ? new Uint8Array(data) : inflateSync(data, { out: new Uint8Array(length) });
  if (content.length !== length || crc32(content) !== checksum) throw new Error(`${entry.path} fails its checksum`);
  return content;
}

function withImportErrors<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    const reason = isAttestryError(error) ? error.data["reason"] : undefined;
    if (reason === "limit")
      throw badFileError(["too-large", `archive has more than ${maxFiles.toLocaleString("en")} files`]);
    if (reason === "unsupported") throw badFileError(["unsupported-archive"]);
    if (reason === "ambiguous") throw badFileError(["ambiguous-archive", (error as AttestryError).message]);
    throw damagedFileError("archive", error);
  }
}
