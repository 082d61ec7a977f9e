/** Puts a paper into the vault, as the portal's page for adding files does. */
import { sha256, signStatement } from "@attestry/core";
import { createVaultClient, type HttpOptions } from "@attestry/core/client";
import type { DemoContext } from "../stage/demo-context.ts";
import { type Paper, renderPaper } from "./county-papers.ts";
import { loadCharacter } from "./county-people.ts";

export interface Filing {
  /** Its record number. */
  readonly subject: string;
  readonly fileName: string;
  readonly purpose: string;
  readonly recordClass?: string;
}

/**
 * @param connection of the person who stores it
 * @param office whose key signs for it
 * @returns its id in the vault
 */
export async function storePaper(
  context: DemoContext,
  connection: HttpOptions,
  office: "recorder" | "sheriff",
  paper: Paper,
  { subject, fileName, purpose, recordClass = "general" }: Filing,
): Promise<string> {
  const vault = createVaultClient(connection);
  const bytes = await renderPaper(paper);
  const contentType = "application/pdf";
  const upload = await vault.beginUpload({ size: bytes.length, contentType, recordClass });
  await vault.labelUpload(upload, { file: { name: fileName, modifiedAt: paper.date?.toISOString() } });
  await vault.append(upload, 0, bytes);
  const { name, signer } = await loadCharacter(context, office);
  const claims = { issuer: name, issuedAt: Math.floor(Date.now() / 1000), subject, contentType };
  return (await vault.commit(upload, await signStatement({ ...claims, digest: sha256(bytes) }, signer), purpose)).id;
}
