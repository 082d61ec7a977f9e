/** Finds the stored file of a registration, and stores its new version in the same class and cases. */
import { AttestryError, encodeHex, equalBytes, isAttestryError, parseStatement, type Statement } from "@attestry/core";
import { createVaultClient, type VaultClient, type VaultObject } from "@attestry/core/client";
import { storeContent } from "@attestry/core/internal/store";
import { backOff } from "@attestry/core/retry";
import { createObjectLabel } from "../../object-label.ts";
import { fetchAs, hasPermission, type Session } from "../../session.ts";
import { reportRefusal } from "../../session-events.ts";
import { submitAmendment } from "./amendment.ts";

export interface VersionToStore {
  readonly file: File;
  /** From `signAmendment`. The last one replaces the registration itself. */
  readonly statements: readonly Uint8Array[];
  readonly recordClass: string | undefined;
  readonly caseNumbers: readonly string[];
  onProgress(fraction: number): void;
}

/** What is left to do after the registration was replaced. */
export interface UnfinishedStoring {
  /** The cases that the stored file is not filed under yet. Undefined if the file is not stored. */
  readonly caseNumbers: readonly string[] | undefined;
  readonly error: AttestryError;
  retry(): Promise<UnfinishedStoring | undefined>;
}

const chunkBytes = 4 * 1024 * 1024;
/** With the pauses between them, about 15 seconds. The user is waiting, and can press the button again. */
const maxFailures = 5;
const purpose = "replacing";

const connect = (session: Session): VaultClient =>
  createVaultClient({ url: location.origin, fetch: fetchAs(session), timeout: 600_000 });

/** Those who may not read stored files find only what they have stored themselves. */
export async function findStoredVersion(session: Session, statement: Statement): Promise<VaultObject | undefined> {
  const { digest, subject } = statement;
  const vault = connect(session);
  if (hasPermission(session, "object:read"))
    return (await vault.find({ hash: digest, subject, state: "whole", limit: 1 })).objects[0];

  // Repeating a commit changes nothing, and returns the object.
  const { objects } = await vault.findEarlierUploads(encodeHex(digest));
  const ownObjects = await Array.fromAsync(objects, ({ id }) => vault.commit(id, statement.entry, purpose));
  return ownObjects.find((object) => object.subject === subject);
}

/**
 * Replaces the registration only once the server has the whole file. Safe to repeat with the same statements.
 * @throws only until the replacement is registered; a later failure is returned
 */
export function replaceAndStore(session: Session, version: VersionToStore): Promise<UnfinishedStoring | undefined> {
  const vault = connect(session);
  const unfiledCases = new Set(version.caseNumbers);
  let isReplaced = false;
  let object: VaultObject | undefined;

  async function attempt(): Promise<UnfinishedStoring | undefined> {
    try {
      object ??= await storeVersion(vault, version, () => {
        isReplaced = true;
      });
      for (const number of unfiledCases) {
        await vault.addCase(object.id, number);
        unfiledCases.delete(number);
      }
      return undefined;
    } catch (cause) {
      if (!isReplaced) throw cause;
      reportRefusal(cause);
      const error = isAttestryError(cause) ? cause : new AttestryError("FATAL_INTERNAL", undefined, { cause });
      return { caseNumbers: object && [...unfiledCases], error, retry: attempt };
    }
  }
  return attempt();
}

function storeVersion(vault: VaultClient, version: VersionToStore, onReplaced: () => void): Promise<VaultObject> {
  const { file, statements, recordClass } = version;
  return storeContent(vault, {
    purpose,
    beginUpload: () =>
      vault.beginUpload({
        size: file.size,
        ...(file.type && { contentType: file.type }),
        ...(recordClass && { recordClass }),
      }),
    async readPart(offset) {
      version.onProgress(file.size === 0 ? 0 : offset / file.size);
      return new Uint8Array(await file.slice(offset, offset + chunkBytes).arrayBuffer());
    },
    async signStatement(id, hash) {
      const statement = statements.at(-1);
      if (statement === undefined) throw new AttestryError("CONFLICT_EXISTS");
      if (!equalBytes(parseStatement(statement).digest, hash)) throw new AttestryError("CONFLICT_FILE_CHANGED");
      await vault.labelUpload(id, await createObjectLabel(file));
      await submitAmendment(statements);
      onReplaced();
      return statement;
    },
    retryDelayMs: (_, failures) => (failures > maxFailures ? undefined : backOff(failures, 500, 8000)),
  });
}
