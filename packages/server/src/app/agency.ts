/** `agency` in the settings, or `DIR/agency.json`: the name, seal and contact that the portal and documents show (docs/set-up/go-live.md#name-your-agency). */

import { readFileSync, statSync } from "node:fs";
import { dirname, extname, resolve } from "node:path";
import { AttestryError, tidyText } from "@attestry/core";
import { exactObject, orUndefined, type Schema, textMatching, v } from "@attestry/core/internal/schema";
import { isPrintable } from "@attestry/notary/internal/pdf-text";
import { locateSetting, readSettingsSection } from "@attestry/platform/internal/settings-file";

export interface Agency {
  readonly name: string;
  readonly phone?: string | undefined;
  readonly email?: string | undefined;
  readonly website?: string | undefined;
  /** What staff read before they sign in (NIST SP 800-53 AC-8). Each line is a paragraph. */
  readonly signInNotice?: string | undefined;
  readonly seal?: { readonly type: string; readonly bytes: Buffer } | undefined;
}

function normalizedTextSchema(
  pattern: RegExp,
  description: string,
  clean: (text: string) => string = tidyText,
): Schema<string> {
  return v.pipe(
    textMatching((text) => pattern.test(tidyText(text)), description),
    v.transform((text) => clean(text)),
  );
}

export const agencyFileSchema: Schema<Omit<Agency, "seal"> & { readonly seal: string | undefined }> = exactObject({
  name: normalizedTextSchema(/^.{1,120}$/u, "a text of 1 to 120 characters"),
  seal: orUndefined(
    normalizedTextSchema(/\.(png|jpe?g|webp|svg)$/i, "the name of a PNG, JPEG, WebP or SVG file", (name) =>
      name.trim(),
    ),
  ),
  phone: orUndefined(normalizedTextSchema(/^[+(\d].{2,39}$/, 'a number such as "(616) 555-0100"')),
  email: orUndefined(
    normalizedTextSchema(/^[^\s@?&]{1,64}@[^\s@?&]{1,255}$/, 'an address such as "deeds@example.gov"'),
  ),
  website: orUndefined(
    normalizedTextSchema(/^https?:\/\/\S{1,200}$/, 'an address such as "https://deeds.example.gov"'),
  ),
  signInNotice: v.exactOptional(
    textMatching((text) => text.trim() !== "" && text.length <= 4000, "a text of 1 to 4,000 characters"),
  ),
});
const sealTypes: Readonly<Record<string, string>> = { ".png": "png", ".webp": "webp", ".svg": "svg+xml" };
const maxSealBytes = 1024 * 1024;

/** Undefined when no agency is named. @throws USAGE with the member that is wrong, USAGE_FILE */
export function readAgency(path: string): Agency | undefined {
  const settings = readSettingsSection(path, agencyFileSchema);
  if (settings === undefined) return undefined;
  const { seal, ...agency } = settings;
  return { ...agency, seal: seal === undefined ? undefined : readSeal(resolve(dirname(path), seal), path) };
}

/**
 * A warning and its remedy, if the agency's seal (its emblem) cannot be printed in documents. This is not an error,
 * since the portal can still show the image.
 */
export async function findSealProblem(
  agency: Agency | undefined,
): Promise<readonly [problem: string, hint: string] | undefined> {
  if (agency?.seal === undefined || (await isPrintable(agency.seal.bytes))) return undefined;
  return [
    "Extracts and certificates are issued without the agency's seal: it is SVG, WebP, in CMYK, or damaged.",
    'Save it as a PNG in an image editor, name that file as the agency\'s "seal" in the settings, and restart the notary.',
  ];
}

function readSeal(path: string, settingsPath: string): Agency["seal"] {
  const type = `image/${sealTypes[extname(path).toLowerCase()] ?? "jpeg"}`;
  try {
    if (statSync(path).size <= maxSealBytes) return { type, bytes: readFileSync(path) };
  } catch (cause) {
    const message = `The seal ${path} cannot be read. Correct "seal" in ${locateSetting(settingsPath, "seal")}.`;
    throw new AttestryError("USAGE_FILE", message, { cause });
  }
  throw new AttestryError("USAGE", `The seal ${path} is larger than 1 MiB. Scale it down: 192 pixels are enough.`);
}
