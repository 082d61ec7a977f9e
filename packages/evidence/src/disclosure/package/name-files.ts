/** The names of an exhibit's files in a package. Players find a video's subtitles by its name, so the names match. */
import { buffer } from "node:stream/consumers";
import { encodeHex } from "@attestry/core";
import { downloadFileName, type FormatClues, formatHeadBytes } from "@attestry/core/internal/saved-name";
import type { Vault, VaultObject } from "@attestry/vault/internal/vault";
import { isRecordNumber } from "./exhibit-title.ts";

type NamedObject = Pick<VaultObject, "subject" | "contentHash" | "contentType">;

/** @param position in the package, from 0 */
export const exhibitNumberOf = (position: number): string => String(position + 1).padStart(3, "0");

/** As `nameFiles`, with the clues that the vault has. */
export async function readFileNames(vault: Vault, position: number, files: readonly VaultObject[]): Promise<string[]> {
  const [main] = files;
  if (main === undefined) return [];
  const { file } = await vault.readLabel(main.id);
  const head = await buffer(vault.readWithoutLogging(main.id, 0, Math.min(main.size, formatHeadBytes)));
  return nameFiles(exhibitNumberOf(position), files, { originalName: file?.name, head });
}

/**
 * Names that are safe on every file system, and differ only in their endings.
 * @param files the recording or document, and then its sidecars
 * @param clues of the recording or document
 */
export function nameFiles(number: string, [main, ...sidecars]: readonly NamedObject[], clues?: FormatClues): string[] {
  if (main === undefined) return [];
  const [fullStem, extension] = splitName(main, main.contentType, clues);
  // File systems allow 255 bytes, and a letter takes up to four.
  const stem = [...fullStem.replace(new RegExp(`-${extension}$`, "i"), "")].slice(0, 56).join("");
  const endings = [extension, ...sidecars.map(endingOf)];
  return endings.map((ending, position) =>
    endings.indexOf(ending) === position ? `${number}-${stem}.${ending}` : `${number}-${stem}.${position}.${ending}`,
  );
}

/** A sidecar's own extension, whatever its media type. One that may be harmful, such as xml, is followed by a safe one. */
function endingOf(sidecar: NamedObject): string {
  const ownExtension = sidecar.subject.slice(sidecar.subject.lastIndexOf(".") + 1).toLowerCase();
  const isSafe = [undefined, sidecar.contentType].some((type) => splitName(sidecar, type)[1] === ownExtension);
  return isSafe ? ownExtension : `${ownExtension}.bin`;
}

function splitName(
  { subject, contentHash }: NamedObject,
  contentType = "",
  clues?: FormatClues,
): [stem: string, extension: string] {
  const essence = contentType.toLowerCase().split(";")[0]?.trim() ?? "";
  const recordNumber = isRecordNumber(subject) ? subject : "";
  const [, stem = "", extension = ""] =
    /^(.*)\.(\w+)$/.exec(downloadFileName(recordNumber, encodeHex(contentHash), essence, clues)) ?? [];
  return [stem, extension];
}
