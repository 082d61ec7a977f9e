/**
 * A service serves copies of its TLS files. Tools such as certbot keep the originals for root alone, and write new ones
 * at each renewal, so no right that is granted today would last.
 */
import { existsSync, readFileSync } from "node:fs";
import { chown } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { writeAtomically } from "@attestry/files";
import type { Account } from "@attestry/files/internal/owner";
import { checkTlsDates, toTlsOptions } from "@attestry/platform/internal/tls";
import { readTls, type TlsFiles } from "../serve/read-tls.ts";
import { saveRenewalRefusal } from "../serve/renewal-refusal.ts";
import { readBytes } from "../settings/cli-settings.ts";
import { isInside } from "../settings/is-inside.ts";

export const tlsSettings = ["tlsCert", "tlsKey", "tlsPfx", "tlsPasswordFile", "clientCa"] as const;

export interface TlsSource {
  readonly dataDir: string;
  readonly tlsFiles: TlsFiles;
}

export interface TlsCopy {
  readonly setting: (typeof tlsSettings)[number];
  readonly original: string;
  readonly copy: string;
}

/** Files in the data folder are not copied: the service could link them to any of root's keys. */
export function listTlsCopies({ dataDir, tlsFiles }: TlsSource, tlsFolder: string): TlsCopy[] {
  return tlsSettings.flatMap((setting) => {
    const original = tlsFiles[setting];
    if (original === undefined || isInside(dataDir, original)) return [];
    return [{ setting, original, copy: join(tlsFolder, setting) }];
  });
}

/**
 * Copies the originals if they have changed and can be served. Otherwise the copies stay, so the service still starts.
 * @param purpose a renewal must be valid now; an installation also goes on with an expired certificate
 * @throws USAGE, USAGE_FILE, MALFORMED_CERTIFICATE, CONFLICT_FILE_CHANGED
 */
export async function updateTlsCopies(
  source: TlsSource,
  tlsFolder: string,
  { uid, gid }: Account,
  purpose: "installation" | "renewal",
): Promise<void> {
  const files = listTlsCopies(source, tlsFolder).map((file) => ({ ...file, content: readBytes(file.original) }));
  const isCurrent = files.every(({ copy, content }) => existsSync(copy) && content.equals(readFileSync(copy)));
  if (isCurrent && purpose === "renewal") return saveRenewalRefusal(tlsFolder, undefined);
  const tls = readTls(source.tlsFiles);
  if (tls === undefined) return;
  toTlsOptions(tls);
  if (purpose === "renewal") checkTlsDates(tls);
  if (!files.every(({ original, content }) => content.equals(readBytes(original))))
    throw new AttestryError("CONFLICT_FILE_CHANGED", "The TLS files changed while they were being read.");
  for (const { copy, content } of files) {
    await writeAtomically(copy, content, { mode: 0o600, sync: "content-and-name" });
    await chown(copy, uid, gid);
  }
  await saveRenewalRefusal(tlsFolder, undefined);
}
