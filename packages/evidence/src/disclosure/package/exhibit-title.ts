/** What a recipient reads as an exhibit's title. The name that its file had is private. */
import { encodeHex } from "@attestry/core";
import type { VaultObject } from "@attestry/vault/internal/vault";
import { packageMessages } from "./package-messages.ts";

/** False for a subject that only repeats the hash (RFC 6920), or that the system gave to a file which it stored. */
export function isRecordNumber(subject: string): boolean {
  return !/^ni:\/\/\/|^(scan|document) [0-9a-f]{32,}$/.test(subject);
}

/** The title from its notes, or its record number. Otherwise its kind, with digits that tell it from the others. */
export function exhibitTitleOf(
  { subject, contentType = "", contentHash }: Pick<VaultObject, "subject" | "contentType" | "contentHash">,
  notedTitle: string | undefined,
): string {
  if (notedTitle) return notedTitle;
  if (isRecordNumber(subject)) return subject;
  const mediaKind = (["video", "audio", "image"] as const).find((kind) => contentType.startsWith(`${kind}/`));
  const kind = subject.startsWith("scan ") ? "scan" : (mediaKind ?? "other");
  return `${packageMessages.en.untitled[kind]} (${encodeHex(contentHash).slice(0, 8)})`;
}
