/**
 * Recognises companions: the files that a manifest leaves out, such as proofs and system files. The content is checked
 * as well as the name, since otherwise any file could be hidden under a companion's name.
 */

import { ifValid } from "../fallback.ts";
import { maxProofFileLength, parseProofFile } from "../statement/proof-file.ts";
import { decodeLossyText } from "../text/saved-text.ts";
import { opensAsPdf } from "./container-member.ts";
import { decodeSavedProof } from "./saved-proof.ts";

/** A file that is larger than this is never a companion. The factor allows for a proof that was saved as base64. */
export const maxCompanionLength: number = 2 * maxProofFileLength;

const beginsWith =
  (...start: number[]) =>
  (bytes: Uint8Array): boolean =>
    start.every((byte, index) => bytes[index] === byte);

const isShortText =
  (pattern: RegExp) =>
  (bytes: Uint8Array): boolean =>
    bytes.length <= 4096 && pattern.test(decodeLossyText(bytes));

const systemFileRules: readonly (readonly [name: RegExp, fits: (bytes: Uint8Array) => boolean])[] = [
  [/^\.DS_Store$/i, beginsWith(0, 0, 0, 1, 0x42, 0x75, 0x64, 0x31)],
  [/^\._/, beginsWith(0, 5, 0x16, 7)], // AppleDouble (RFC 1740)
  [/^(eh)?thumbs\.db$/i, beginsWith(0xd0, 0xcf, 0x11, 0xe0)],
  [/^desktop\.ini$/i, isShortText(/^\s*\[[\w.]+\]/)],
  [/^~\$/, ({ length }) => length === 162 || length === 165], // the lock file of Word or Excel
  [/^\.~lock\..*#$/, isShortText(/^([^,]*,){4,}[^,]*;$/)], // the lock file of LibreOffice
];

/**
 * Whether both name and content are those of a proof, or of a file that a system or office program puts into folders.
 * @param path with "/" between its parts
 */
export function isCompanion(path: string, bytes: Uint8Array): boolean {
  if (isSystemFile(path, bytes)) return true;
  return bytes.length <= maxCompanionLength && /\.(tlog-)?proof(\.\d+)?$/.test(path) && isProof(bytes);
}

/** Whether it is a companion other than a proof. */
export function isSystemFile(path: string, bytes: Uint8Array): boolean {
  const name = path.slice(path.lastIndexOf("/") + 1);
  return (
    bytes.length <= maxCompanionLength &&
    systemFileRules.some(([pattern, matchesContent]) => pattern.test(name) && matchesContent(bytes)) &&
    !opensAsPdf(bytes)
  );
}

function isProof(bytes: Uint8Array): boolean {
  return ifValid(() => parseProofFile(decodeSavedProof(bytes))) !== undefined;
}
