/** Notarizes and stores content for the library. Nothing is signed until all of the content has been read. */
import { createHash } from "node:crypto";
import {
  AttestryError,
  decodeBase64,
  defaultSubject,
  encodeHex,
  equalBytes,
  parseProofFile,
  type Signer,
} from "@attestry/core";
import {
  createFileClient,
  createVaultClient,
  maxLookedUp,
  type NewFile,
  type VaultClient,
} from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { entrySourceOf } from "@attestry/core/internal/versions";
import type { IssuerConnection } from "../notarize/issuer-connection.ts";
import { type FileClaims, type FileRegistration, registerFile } from "../notarize/register-file.ts";
import { encodeForResubmission, type RegisteredFile } from "../notarize/register-statements.ts";
import { omitUndefined } from "./arguments.ts";
import { partSize, readParts } from "./content.ts";
import {
  checkNumberKept,
  checkProofCovers,
  chooseVaultAccess,
  connectWithKey,
  endWithToken,
  retryRequest,
} from "./registrar.ts";
import { checkSigningServer } from "./server-status.ts";
import type { FileContent, NotarizeOptions } from "./types.ts";

export interface StoredContent extends FileRegistration {
  readonly digest: Uint8Array;
  /** The object's id. */
  readonly object: string;
}

/** Content that has been read: it is either a complete upload, or in memory. */
type ReadContent = { readonly digest: Uint8Array } & ({ readonly uploadId: string } | { readonly bytes: Uint8Array });

/** Milliseconds for sending one part, which allows for a slow connection. */
const timeout = 120_000;

/**
 * The server signs. Small content takes one request.
 * @param expectedDigest of a file that was hashed before
 * @throws CONFLICT_FILE_CHANGED; the server's refusal
 */
export async function storeWithToken(
  content: FileContent,
  claims: FileClaims,
  options: NotarizeOptions,
  expectedDigest?: Uint8Array,
): Promise<StoredContent> {
  const { subject, contentType, revive, addPage, replaces } = claims;
  const { recordClass, purpose } = options;
  if (replaces !== undefined) checkNumberKept(replaces, subject);
  const access = { ...chooseVaultAccess(options, "a token with the role issuer"), timeout };
  await checkSigningServer(access.url);
  const files = createFileClient(access);

  await using cleanUp = new AsyncDisposableStack();
  const vault = createVaultClient(access);
  const read = await readContent(content, vault, () => beginUpload(vault, { contentType, recordClass }, cleanUp));
  const { digest } = read;
  if (!equalBytes(digest, expectedDigest ?? digest)) throw new AttestryError("CONFLICT_FILE_CHANGED");

  let object = "";
  async function send(replacement?: NewFile): Promise<RegisteredFile> {
    const file = { subject, recordClass, purpose, revive, addPage, ...replacement };
    const stored = await retryRequest(() =>
      "bytes" in read
        ? files.notarize(read.bytes, { ...file, contentType })
        : files.notarizeUpload(read.uploadId, { ...file, sha256: encodeHex(digest) }),
    );
    object = stored.object.id;
    return { index: stored.entry, proof: decodeBase64(stored.proof) };
  }

  const registration = await (replaces === undefined
    ? send()
    : endWithToken(replaces, { digest, contentType, revive }, options, (supersedes) =>
        send({ supersedes, reason: replaces.reason, all: replaces.scope === "all", only: replaces.scope === "only" }),
      ));
  checkProofCovers(registration.proof, digest);
  cleanUp.move();
  return { ...registration, digest, object };
}

/** The caller's key signs, and the token only admits the upload. @throws POLICY_ERASED; the server's refusal */
export async function storeWithKey(
  content: FileContent,
  claims: FileClaims,
  { key, ...options }: NotarizeOptions & { readonly key: Signer },
): Promise<StoredContent> {
  const { subject, contentType, revive, replaces } = claims;
  const { recordClass, purpose = "storing" } = options;
  const vault = createVaultClient({ ...chooseVaultAccess(options, "a token with the role creator"), timeout });
  const connection = await connectWithKey(key, { subject, type: contentType, reason: replaces?.reason }, options);

  await using cleanUp = new AsyncDisposableStack();
  const uploadId = await beginUpload(vault, { contentType, recordClass }, cleanUp);
  const read = await readContent(content, vault, async () => uploadId);
  if ("bytes" in read) await appendPart(vault, uploadId, 0, read.bytes);
  const { digest } = read;

  const { isErased, objects } = await retryRequest(() => vault.findEarlierUploads(encodeHex(digest)));
  if (isErased && !revive)
    throw new AttestryError("POLICY_ERASED", "This content was erased, so it was not stored again. revive stores it.");

  const registration = await (replaces === undefined ? registerOnce : registerFile)(connection, digest, claims);
  const statement = encodeForResubmission(parseProofFile(registration.proof));
  const commit = (id: string) => retryRequest(() => vault.commit(id, statement, purpose));

  // Repeating the commit of an earlier object checks that the server still has its content.
  const earlierId = objects.find(({ entryIndex }) => entryIndex === registration.index)?.id;
  const earlier = earlierId && (await commit(earlierId).catch(fallbackIf(hasCode("NOT_FOUND"), undefined)));
  const object = earlier || (await commit(uploadId));
  if ((recordClass ?? object.recordClass) !== object.recordClass) {
    const message = `This file is already stored in the class ${object.recordClass}. A custodian can change its class.`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }

  if (!earlier) cleanUp.move();
  return { ...registration, digest, object: object.id };
}

/** Returns the upload's id. `cleanUp` cancels the upload, since no later call can resume it. */
async function beginUpload(
  vault: VaultClient,
  upload: Readonly<Record<"contentType" | "recordClass", string | undefined>>,
  cleanUp: AsyncDisposableStack,
): Promise<string> {
  const id = await retryRequest(() => vault.beginUpload({ size: undefined, ...omitUndefined(upload) }));
  cleanUp.defer(() => vault.cancelUpload(id).catch(() => {})); // harmless: clean-up; the upload expires by itself
  return id;
}

/** Uploads the content as it is read, unless it is smaller than one part. */
async function readContent(
  content: FileContent,
  vault: VaultClient,
  begin: () => Promise<string>,
): Promise<ReadContent> {
  const hasher = createHash("sha256");
  let uploadId: string | undefined;
  let offset = 0;
  for await (const part of readParts(content)) {
    hasher.update(part);
    if (offset === 0 && part.length < partSize) return { digest: hasher.digest(), bytes: part };
    uploadId ??= await begin();
    await appendPart(vault, uploadId, offset, part);
    offset += part.length;
  }
  return { digest: hasher.digest(), uploadId: uploadId as string };
}

/** After a lost connection, it sends only what has not arrived. */
async function appendPart(vault: VaultClient, id: string, start: number, part: Uint8Array): Promise<void> {
  const failures: unknown[] = [];
  async function attempt(): Promise<void> {
    const offset = failures.length === 0 ? start : (await vault.upload(id)).offset;
    if (offset < start) throw new AttestryError("NOT_FOUND", "The server has lost a part of the upload. Call again.");
    await vault.append(id, offset, part.subarray(offset - start)).catch((error: unknown) => {
      failures.push(error);
      throw error;
    });
  }

  await retryRequest(attempt).catch((error: unknown) => {
    // A full disk cancels the upload, and says more than the upload's absence.
    throw (hasCode("NOT_FOUND")(error) && failures.find(hasCode("UNAVAILABLE_STORAGE"))) || error;
  });
}

/** Two calls at the same moment each make an entry. Both then use the earlier entry, and so get one stored file. */
async function registerOnce(
  connection: IssuerConnection,
  digest: Uint8Array,
  claims: FileClaims,
): Promise<FileRegistration> {
  const current = await findCurrentEntry(connection, digest, claims.subject);
  if (current !== undefined) return current;

  const registered = await registerFile(connection, digest, claims);
  return { ...registered, ...(await findCurrentEntry(connection, digest, claims.subject)) };
}

/** The issuer's earliest entry of that content and record number that is in force. */
async function findCurrentEntry(
  { notary, identity: { issuer } }: IssuerConnection,
  digest: Uint8Array,
  subject = defaultSubject(digest),
): Promise<RegisteredFile | undefined> {
  const entries = await retryRequest(() => entrySourceOf(notary).list({ digest, subject, issuer }, maxLookedUp));
  const index = entries.findLast(({ inForce }) => inForce)?.index;
  return index === undefined ? undefined : { index, proof: await retryRequest(() => notary.proofFile(index)) };
}
