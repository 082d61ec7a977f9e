/** Tells a user's documents from the other files in a folder: proofs, and files that systems and programs create. */
import { decodeLossyText, whyLitter } from "@attestry/core";

/** Whether this is a file that Finder, Explorer or an office program creates beside users' files. */
export function isJunkFile({ name }: File): boolean {
  return whyLitter(name, false) !== undefined;
}

/** The name of the file that a proof with this name belongs to; undefined if this is not a proof's name. */
export function documentNameOfProof({ name }: File): string | undefined {
  return /^(.*)\.proof(\.\d+)?$/is.exec(name.normalize("NFC"))?.[1];
}

/**
 * Whether the file starts like a COSE_Sign1 (RFC 9052 §4.2: tag 18, an array of four), or like one that was mailed as
 * base64 or exported as text.
 */
export async function beginsLikeProof(file: File): Promise<boolean> {
  try {
    const start = new Uint8Array(await file.slice(0, 1024).arrayBuffer());
    const text = decodeLossyText(start).replace(/^\s*(--\S+\s+)?content-.*?\n\r?\n/is, ""); // MIME headers
    return (
      (start[0] === 0xd2 && start[1] === 0x84) || /^\s*(c2sp\.org\/tlog-proof@v1\s+extra )?0o[Q-T][\w+/]{20}/.test(text)
    );
  } catch {
    return false; // harmless: reported; the file cannot be read; hashing it will report that
  }
}
