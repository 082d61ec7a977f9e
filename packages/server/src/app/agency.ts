/** `DIR/agency.json`: the name, seal and contact that the portal and documents show (docs/portal.md). */
import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, extname, resolve } from "node:path";
import { AttestryError, decodeSavedText, isAttestryError, tidyText } from "@attestry/core";
import { isPrintable } from "../documents/image.ts";

export interface Agency {
  readonly name: string;
  readonly phone?: string | undefined;
  readonly email?: string | undefined;
  readonly website?: string | undefined;
  readonly seal?: { readonly type: string; readonly bytes: Buffer } | undefined;
}

const members = new Map([
  ["name", { form: /^.{1,120}$/u, like: "a text of 1 to 120 characters" }],
  ["seal", { form: /\.(png|jpe?g|webp|svg)$/i, like: "the name of a PNG, JPEG, WebP or SVG file" }],
  ["phone", { form: /^[+(\d].{2,39}$/, like: 'a number such as "(616) 555-0100"' }],
  ["email", { form: /^[^\s@?&]{1,64}@[^\s@?&]{1,255}$/, like: 'an address such as "deeds@example.gov"' }],
  ["website", { form: /^https?:\/\/\S{1,200}$/, like: 'an address such as "https://deeds.example.gov"' }],
]);
const sealTypes: Readonly<Record<string, string>> = { ".png": "png", ".webp": "webp", ".svg": "svg+xml" };
const maxSeal = 1024 * 1024;

/** Undefined when the file does not exist. @throws USAGE with the member that is wrong, USAGE_FILE */
export function readAgency(path: string): Agency | undefined {
  if (!existsSync(path)) return undefined;
  const wrong = (what: string): AttestryError => new AttestryError("USAGE", `${path}: ${what}`);
  const given: Record<string, string> = {};
  for (const [member, value] of Object.entries(readJson(path) ?? {})) {
    const rule = members.get(member);
    if (rule === undefined) throw wrong(`"${member}" is unknown. It takes ${[...members.keys()].join(", ")}.`);
    if (typeof value !== "string" || !rule.form.test(tidyText(value))) throw wrong(`"${member}" must be ${rule.like}.`);
    given[member] = member === "seal" ? value.trim() : tidyText(value);
  }
  const { name, seal, phone, email, website } = given;
  if (name === undefined) throw wrong('"name" is missing.');
  return { name, phone, email, website, seal: seal === undefined ? undefined : readSeal(resolve(dirname(path), seal)) };
}

/**
 * A warning and its remedy, if the agency's seal (its emblem) cannot be printed in documents. This is not an error,
 * since the portal can still show the image.
 */
export async function sealProblem(
  agency: Agency | undefined,
): Promise<readonly [what: string, cure: string] | undefined> {
  if (agency?.seal === undefined || (await isPrintable(agency.seal.bytes))) return undefined;
  return [
    "Extracts and certificates are issued without the agency's seal: it is SVG, WebP, in CMYK, or damaged.",
    'Save it as a PNG in an image editor, name that file as "seal" in agency.json, and restart the notary.',
  ];
}

function readJson(path: string): unknown {
  try {
    return JSON.parse(decodeSavedText(readFileSync(path), "guess"));
  } catch (cause) {
    if (isAttestryError(cause) || cause instanceof SyntaxError)
      throw new AttestryError("USAGE", `${path}: ${cause.message}`, { cause });
    throw new AttestryError("USAGE_FILE", `${path} cannot be read. Check its permissions.`, { cause });
  }
}

function readSeal(path: string): Agency["seal"] {
  const type = `image/${sealTypes[extname(path).toLowerCase()] ?? "jpeg"}`;
  try {
    if (statSync(path).size <= maxSeal) return { type, bytes: readFileSync(path) };
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `The seal ${path} cannot be read. Correct "seal" in agency.json.`, { cause });
  }
  throw new AttestryError("USAGE", `The seal ${path} is larger than 1 MiB. Scale it down: 192 pixels are enough.`);
}
