/**
 * The notary renders a recipe for a member of the staff, signs the result, and files it in the vault beside its source.
 * The redacted copy becomes an object in the last step; until then it is an encrypted upload that nobody sees.
 */

import { randomBytes } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import {
  AttestryError,
  type Content,
  encodeProofFile,
  equalBytes,
  isWhole,
  leafHash,
  maxProofFileLength,
  type ProofFile,
  parseProofFile,
  type Recipe,
  type RecipeEdit,
  signStatement,
  withTreeEvidence,
} from "@attestry/core";
import { isHiddenFileSubject, isPublicFileSubject, parseFileSubject } from "@attestry/core/file-subject";
import { ifValid } from "@attestry/core/internal/fallback";
import { standingSubjects } from "@attestry/core/internal/proofs";
import { withBlockCache } from "@attestry/core/internal/rendering";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { isOnlyStored } from "@attestry/notary/internal/log";
import type { Notary } from "@attestry/notary/internal/notary";
import { checkRoom } from "@attestry/platform/internal/folder";
import type { Actor, CompleteUpload, Vault, VaultObject } from "@attestry/vault/internal/vault";
import { encodeUnprovenSource, type RedactedCopy, render } from "../media/render.ts";
import { openScratchFile } from "../media/scratch-file.ts";

export interface RedactedCopyDeps {
  readonly vault: Vault;
  readonly notary: Pick<Notary, "proofFile" | "entry">;
  readonly issuer: Pick<NotaryIssuer, "name" | "signer" | "submit">;
  /** For the encrypted scratch file. */
  readonly scratchFolder: string;
}

export interface RedactedCopyRequest {
  readonly source: VaultObject;
  readonly recipe: Recipe;
  readonly actor: Actor;
  readonly signal: AbortSignal;
  /** Rejects if the maker may no longer redact the source. Hours may pass between the request and the filing. */
  checkMayRedact(): Promise<void>;
  onProgress(fraction: number): void;
}

/** The copy, and what it lacks although no range of its recipe says so. */
export interface FiledCopy {
  /** The id of the redacted copy. */
  readonly release: string;
  readonly droppedSeconds?: number;
  readonly skippedChannels?: readonly number[];
}

interface CopyContent {
  readonly contentType: string;
  /** With its dot. */
  readonly extension: string;
  readonly bytes: AsyncIterable<Uint8Array> | Uint8Array[];
}

/** How a copy is made whose recipe has only edits. */
export interface EditedCopyPlan {
  readonly edits: readonly RecipeEdit[];
  /** The stored file whose bytes the copy gets, if the notary does not make them itself. */
  readonly file?: VaultObject;
  produce(request: RedactedCopyRequest): Promise<CopyContent>;
}

/** @throws as `render`, and the vault's errors */
export async function createRedactedCopy(deps: RedactedCopyDeps, request: RedactedCopyRequest): Promise<FiledCopy> {
  const proof = await readOriginalProof(deps, request);
  await using scratch = await openScratchFile(deps.scratchFolder, () => checkRoom(deps.scratchFolder));
  const rendered = await render({
    content: createContentReader(deps.vault, request),
    proof,
    scratch,
    signal: request.signal,
    usesDefaultTracks: true,
    recipe: { ...request.recipe, by: request.actor.who },
    onProgress: (fraction) => request.onProgress(0.9 * fraction),
  });
  const { recipe, skippedChannels = [] } = rendered;
  return {
    release: await fileCopy(deps, request, proof, { ...rendered, bytes: rendered.bytes() }),
    ...(recipe.droppedSeconds !== undefined && { droppedSeconds: recipe.droppedSeconds }),
    ...(skippedChannels.length > 0 && { skippedChannels }),
  };
}

/** If the plan names a file, a repeated request returns the copy that the first one filed. */
export async function createEditedCopy(
  deps: RedactedCopyDeps,
  request: RedactedCopyRequest,
  { file, produce }: EditedCopyPlan,
): Promise<FiledCopy> {
  const { vault, notary } = deps;
  const proof = await readOriginalProof(deps, request);
  const recipe = { ...request.recipe, by: request.actor.who };
  const digest = file?.contentHash;
  // The notary's signature must not certify bytes that nobody has signed, and that it has not compared with the original.
  const hasStoredBytes = file !== undefined && isOnlyStored((await notary.entry(file.entryIndex)).statement);
  const isCopyOfStored = hasStoredBytes || isOnlyStored(proof.statement);
  for (const id of digest === undefined ? [] : (await vault.readExhibit(request.source.id)).redactedCopyIds) {
    const { object, parts } = await vault.readExhibit(id);
    const isComplete = object.state === "whole" && parts.length > 0;
    const { statement } = await notary.entry(object.entryIndex);
    const isSameOrder =
      isDeepStrictEqual(statement.recipe, recipe) &&
      statement.redaction?.subject === proof.statement.subject &&
      isOnlyStored(statement) === isCopyOfStored;
    if (isComplete && isSameOrder && digest && equalBytes(statement.digest, digest)) return { release: id };
  }
  const copy = { ...(await produce(request)), recipe, source: encodeUnprovenSource(proof) };
  return { release: await fileCopy(deps, request, proof, { ...copy, hasStoredBytes }) };
}

async function readOriginalProof(deps: RedactedCopyDeps, request: RedactedCopyRequest): Promise<ProofFile> {
  await request.checkMayRedact();
  const proof = await readSourceProof(deps, request.source, request.actor);
  if (proof.statement.redaction === undefined) return proof;
  throw new AttestryError("USAGE", "This is a redacted copy already. Redact its original.", {
    data: { problem: "redacted" },
  });
}

/** Signs the copy, and files it with its proof. Returns its id. @param proof the original's */
async function fileCopy(
  { vault, notary, issuer }: RedactedCopyDeps,
  request: RedactedCopyRequest,
  proof: ProofFile,
  redactedCopy: CopyContent & Pick<RedactedCopy, "recipe" | "source"> & { readonly hasStoredBytes?: boolean },
): Promise<string> {
  const { source, signal } = request;
  // The copy's recipient reads its custody events. The purpose that was typed for the original is not meant for them.
  const actor = { ...request.actor, purpose: "making a redacted copy" };
  const isOfPaper = await vault.papers.isPaper(source);
  await using uploads = new AsyncDisposableStack();
  async function upload(contentType: string, bytes: AsyncIterable<Uint8Array> | Uint8Array[]): Promise<CompleteUpload> {
    const { recordClass } = source;
    const { id } = uploads.use(await vault.beginTemporaryUpload({ who: actor.who, recordClass, contentType }));
    await vault.appendToUpload(id, 0, bytes, { isLast: true });
    return vault.completeUpload(id);
  }
  const sign = ({ content, contentType }: CompleteUpload, subject: string, extraClaims = {}): Promise<Uint8Array> => {
    const claims = { issuer: issuer.name, issuedAt: Math.floor(Date.now() / 1000), digest: content.hash, subject };
    return signStatement({ ...claims, ...(contentType && { contentType }), ...extraClaims }, issuer.signer);
  };
  const fileUpload = await upload(redactedCopy.contentType, redactedCopy.bytes);
  await vault.whileUnerased(source.id, actor, async () => {
    signal.throwIfAborted();
    await request.checkMayRedact();
    const subject = createRedactedCopyName(source, redactedCopy);
    await vault.addLabel(fileUpload.id, { file: { name: subject.slice(subject.indexOf("/") + 1) } });
    const redaction = { source: leafHash(proof.statement.entry), subject: proof.statement.subject };
    const marks = (redactedCopy.hasStoredBytes || isOnlyStored(proof.statement)) && {
      also: standingSubjects({ isCopyOfStored: true }, fileUpload.content.hash),
    };
    const { index } = await issuer.submit(
      await sign(fileUpload, subject, { redaction, recipe: redactedCopy.recipe, ...marks }),
    );
    const registeredProof = parseProofFile(await notary.proofFile(index));
    const receipts = registeredProof.receipts.map((receipt) => withTreeEvidence(receipt, {}));
    const proofUpload = await upload("application/cose", [
      encodeProofFile({ ...registeredProof, receipts, source: { bytes: redactedCopy.source } }),
    ]);
    await vault.fileWithSource(fileUpload.id, source.id, actor);
    const proofStatement = await sign(proofUpload, `${subject}.proof`);
    // A proof obeys a register through its copy, so it must not be there without that.
    if (!isOfPaper) await vault.commitUpload(proofUpload.id, proofStatement, actor);
    await vault.commitUpload(fileUpload.id, { entryIndex: index }, actor);
    if (isOfPaper) await vault.commitUpload(proofUpload.id, proofStatement, actor);
  });
  // Another notary may have erased the paper meanwhile.
  if (isOfPaper && (await vault.readObject(source.id)).state === "erased") {
    await vault.erasePaper(fileUpload.id, `the erasure of ${source.id}`, actor);
    throw new AttestryError("POLICY_ERASED");
  }
  return fileUpload.id;
}

/**
 * A unique name for each redacted copy, so that its proof belongs to no other. Of its source's name it has only the
 * device, since the rest may be the very name that was taken out.
 */
function createRedactedCopyName({ subject }: VaultObject, { extension }: CopyContent): string {
  const name = `redacted-${randomBytes(8).toString("hex")}${extension}`;
  const isOfDevice = isHiddenFileSubject(subject) || isPublicFileSubject(subject);
  return isOfDevice ? `${parseFileSubject(subject)?.device.slice(0, 64)}/${name}` : name;
}

/** The proof that the recorder stored beside the object, which has its frames; or else the log's. */
async function readSourceProof(
  { vault, notary }: RedactedCopyDeps,
  source: VaultObject,
  actor: Actor,
): Promise<ProofFile> {
  const loggedProof = parseProofFile(await notary.proofFile(source.entryIndex));
  const proofs = (await vault.readExhibit(source.id)).parts.filter(
    ({ subject }) => subject === `${source.subject}.proof`,
  );
  for (const { id } of proofs.filter(({ size }) => size <= maxProofFileLength)) {
    const bytes = Buffer.concat(await Array.fromAsync((await vault.read(id, actor)).content));
    const storedProof = ifValid(() => parseProofFile(new Uint8Array(bytes)));
    if (storedProof?.recording === undefined || !isWhole(storedProof.recording)) continue;
    if (equalBytes(storedProof.statement.digest, loggedProof.statement.digest)) return storedProof;
  }
  return loggedProof;
}

function createContentReader(vault: Vault, { source, actor, signal, checkMayRedact }: RedactedCopyRequest): Content {
  const { id, size } = source;
  return withBlockCache({
    size,
    async read(start, end) {
      signal.throwIfAborted();
      await checkMayRedact();
      return Buffer.concat(await Array.fromAsync((await vault.read(id, actor, { start, end })).content));
    },
  });
}
