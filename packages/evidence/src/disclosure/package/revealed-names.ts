/** The names that a package has of an exhibit, besides its title, its officer and its custody events. */
import type { Statement } from "@attestry/core";
import type { VaultObject } from "@attestry/vault/internal/vault";
import type { DisclosureDeps } from "../disclosure-deps.ts";
import { isRecordNumber } from "./exhibit-title.ts";
import { readFileNames } from "./name-files.ts";

export interface RevealedName {
  readonly kind: "file" | "record" | "signer" | "original" | "maker" | "reason";
  readonly text: string;
}

/**
 * @param position of the exhibit in the package, from 0
 * @param files the recording or document, and then its sidecars
 */
export async function listRevealedNames(
  { vault, notary, access }: DisclosureDeps,
  position: number,
  files: readonly VaultObject[],
): Promise<RevealedName[]> {
  const statements = await Array.fromAsync(files, async ({ entryIndex }) => (await notary.entry(entryIndex)).statement);
  // An issuer name that is a key's thumbprint, like the notary's own, identifies no person.
  const isNamed = (issuer: string): boolean => issuer !== access.notaryIssuer.name && !issuer.startsWith("urn:ietf:");
  const textsByKind: readonly (readonly [RevealedName["kind"], readonly string[]])[] = [
    ["file", await readFileNames(vault, position, files)],
    ["record", statements.map(({ subject }) => subject).filter(isRecordNumber)],
    ["signer", statements.map(({ issuer }) => issuer).filter(isNamed)],
    ["original", statements.flatMap(({ redaction }) => redaction?.subject ?? []).filter(isRecordNumber)],
    ["maker", statements.flatMap(({ recipe }) => recipe?.by ?? [])],
    ["reason", statements.flatMap(reasonsOf)],
  ];
  return textsByKind.flatMap(([kind, texts]) => [...new Set(texts)].map((text) => ({ kind, text })));
}

function reasonsOf({ redaction, recipe, relation }: Statement): string[] {
  const reasoned = [redaction, relation, ...(recipe?.boxes ?? []), ...(recipe?.mutes ?? []), ...(recipe?.edits ?? [])];
  return reasoned.flatMap((claim) => claim?.reason ?? []);
}
