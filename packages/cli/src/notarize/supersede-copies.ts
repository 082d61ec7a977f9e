/**
 * A file that was registered twice under one record number, as by a repeated call, has two entries. Replacing the file
 * ends both, or the other one's proof would stay in force.
 */
import { leafHash, type Relation, type Statement } from "@attestry/core";
import { collectEntries, maxLookedUp } from "@attestry/core/client";
import type { IssuerConnection } from "./notarize-files.ts";
import { findOtherEntries } from "./other-entries.ts";
import { registerStatement, retryWhileUnavailable } from "./register-statements.ts";
import { signDigest } from "./sign-file.ts";

/**
 * Finds the earlier statement's copies that are in force, and returns the connection with `supersedeCopies`. It registers
 * nothing itself. @throws as `findOtherEntries`
 */
export async function withCopiesOf<Connection extends IssuerConnection>(
  connection: Connection,
  earlier: Statement,
  reason: string,
): Promise<Connection> {
  const { notary, identity } = connection;
  const relations: Relation[] = [];
  const copies = await retryWhileUnavailable(() => findOtherEntries(notary, earlier, { subject: earlier.subject }));
  for (const { statement } of copies) {
    const target = leafHash(statement.entry);
    // With one search for each copy, many copies exceed the notary's rate of searches.
    const { entries } = await retryWhileUnavailable(() => collectEntries(notary, { relatesTo: target }, maxLookedUp));
    const hasEnded = entries.some(({ issuer }) => issuer === earlier.issuer || issuer === identity.issuer);
    if (!hasEnded && statement.subject === earlier.subject) relations.push({ kind: "supersedes", target, reason });
  }
  const supersedeCopies: IssuerConnection["supersedeCopies"] = async (digest, claims) => {
    for (const relation of relations)
      await registerStatement(identity, notary, await signDigest(digest, connection, { ...claims, relation }));
  };
  return { ...connection, supersedeCopies };
}
