/** The library's `notarize`. */
import { createReadStream, statSync } from "node:fs";
import { basename } from "node:path";
import { AttestryError, encodeHex, equalBytes, parseProofFile, type Signer, tidyText } from "@attestry/core";
import { mediaTypeOf } from "@attestry/files/internal/media-type";
import { withFileErrors } from "../file-errors.ts";
import { findProofPathProblem } from "../files/check-writable.ts";
import { hashFile } from "../files/hash-file.ts";
import { readProof } from "../files/read-proof.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { checkClaimValues, connectIssuer } from "../notarize/connect-issuer.ts";
import { type FileOutcome, withNotes, writeProof } from "../notarize/file-outcome.ts";
import { type NotarizeEvents, notarizeFiles } from "../notarize/notarize-files.ts";
import { existingProofError } from "../notarize/proof-status.ts";
import { type FileClaims, notarizeOneFile } from "../notarize/register-file.ts";
import { newProofPathFor, type ProofPlan, planProof, proofPathFor } from "../notarize/sign-file.ts";
import { storeFiles } from "../notarize/store-files.ts";
import { createUploadJournal } from "../notarize/upload-journal.ts";
import { requiredTokenOptions } from "../settings/administrator-token.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { checkText, dataFolder } from "../settings/cli-settings.ts";
import { resolveIdentity } from "../settings/identity.ts";
import {
  checkNoFileOptions,
  checkOptions,
  checkPathOrBytes,
  checkString,
  omitUndefined,
  signingOptionKinds,
} from "./arguments.ts";
import { hashContent, isContent } from "./content.ts";
import { chooseKey, listStillInForce, readReplacedFile, registerDigest, toNotarizedBytes } from "./registrar.ts";
import { fetchLogOrigins } from "./server-status.ts";
import { storeWithKey, storeWithToken } from "./store.ts";
import type { FileContent, Notarized, NotarizedBytes, NotarizeOptions } from "./types.ts";

export async function notarize(
  file: string | FileContent,
  options: NotarizeOptions,
): Promise<Notarized | NotarizedBytes> {
  const key = chooseKey(options);
  checkArguments(file, options);
  const { type, supersedes, revive, addPage, purpose, recordClass } = options;
  const subject = options.subject && tidyText(options.subject);
  checkClaimValues({ subject, type, purpose, recordClass, reason: supersedes?.reason });

  const contentType = type ?? mediaTypeOfFile(file);
  const claims = omitUndefined({ subject, contentType, revive, addPage, replaces: await readReplacedFile(options) });
  if (typeof file !== "string") return notarizeContent(file, claims, options);
  return key === undefined ? notarizeWithToken(file, claims, options) : notarizeWithKey(file, key, claims, options);
}

function mediaTypeOfFile(file: string | FileContent): string | undefined {
  if (typeof file === "string") return mediaTypeOf(file);
  return (file instanceof Blob && file.type.split(";")[0]) || undefined;
}

async function notarizeContent(
  content: FileContent,
  claims: FileClaims,
  options: NotarizeOptions,
): Promise<NotarizedBytes> {
  const { key, store } = options;
  if (!store) {
    const digest = await hashContent(content);
    return toNotarizedBytes(digest, await registerDigest(digest, claims, options));
  }

  const stored = await (key === undefined
    ? storeWithToken(content, claims, options)
    : storeWithKey(content, claims, { ...options, key }));
  return { ...toNotarizedBytes(stored.digest, stored), object: stored.object };
}

async function notarizeWithToken(path: string, claims: FileClaims, options: NotarizeOptions): Promise<Notarized> {
  const file = { path, relativePath: basename(path) };
  const proofPath = proofPathFor(file, options.out);
  const { digest, size } = await hashFile(path);
  const { status, ...planned } = claims.replaces
    ? { status: "open" }
    : await planWithToken(file, digest, claims, options);
  if (status === "proven" && !options.store) return toNotarized({ status: "already", proofPath, digest });

  const place = omitUndefined({ out: options.out });
  if (!options.store) {
    const register = () => registerDigest(digest, { ...claims, ...planned }, options);
    return toNotarized(await notarizeOneFile(file, place, register, digest));
  }

  const problem = findProofPathProblem(newProofPathFor(file, options.out));
  if (problem !== undefined) throw problem;
  const earlier = status === "proven" ? readProof(proofPath).statement : undefined;
  const storedClaims = { ...claims, ...planned, ...omitUndefined({ subject: earlier?.subject }) };
  const stored = await storeWithToken(
    size === 0 ? new Uint8Array() : readFileChunks(path),
    storedClaims,
    options,
    digest,
  );

  // The earlier proof may be another issuer's, and the result must name the entry that the file is stored with.
  const { object, index } = stored;
  if (earlier !== undefined && equalBytes(earlier.entry, parseProofFile(stored.proof).statement.entry))
    return { ...toNotarized({ status: "already", proofPath, digest }), index, object };
  return { ...toNotarized(withNotes(writeProof(file, options.out, digest, stored), stored)), object };
}

/** The file is opened when the first chunk is needed, and is closed when the reader stops. */
async function* readFileChunks(path: string): AsyncGenerator<Uint8Array> {
  yield* createReadStream(path, { highWaterMark: 1024 * 1024 });
}

/** Whether the file needs a new proof, and under which record number. @throws if its proof is in the way */
async function planWithToken(
  file: FoundFile,
  digest: Uint8Array,
  { subject }: FileClaims,
  options: NotarizeOptions,
): Promise<ProofPlan> {
  const { out, force, revive, type: contentType } = options;
  const runOptions = omitUndefined({ out, force, revive });
  const claims = omitUndefined({ subject, contentType });

  // The notary is asked only about a proof that fits otherwise.
  const fitsLocally = planProof(file, digest, runOptions, claims).status === "proven";
  const logOrigins = fitsLocally ? await fetchLogOrigins(options) : undefined;
  const requestedClaims = { ...claims, ...omitUndefined({ logOrigins }) };
  const plan = planProof(file, digest, runOptions, requestedClaims);
  if (plan.status === "open" || plan.status === "proven") return plan;
  throw existingProofError(plan.status, file, proofPathFor(file, out), requestedClaims);
}

async function notarizeWithKey(
  path: string,
  key: Signer,
  { subject, revive, addPage, replaces }: FileClaims,
  options: NotarizeOptions,
): Promise<Notarized> {
  const { type, out, force, store, recordClass, purpose = "storing", chain } = options;
  const issuer = options.issuer && tidyText(options.issuer);
  checkText("--issuer", issuer);
  const claims = { subject, type, purpose, recordClass, reason: replaces?.reason };
  const server = chooseServer(options);
  const data = dataFolder(options.data);
  const namedToken = options.token === undefined ? undefined : { token: options.token };
  const tokenOptions = store
    ? (namedToken ?? requiredTokenOptions({ server, data }, "a token with the role creator"))
    : undefined;
  const connection = await connectIssuer({ server, data, tokenOptions }, claims, (notary) =>
    resolveIdentity(key, { issuer, chain }, notary),
  );
  const notarizeOptions = {
    ...omitUndefined({ subject, contentType: type, out, force, revive, addPage, replaces, recordClass }),
    connection: Promise.resolve(connection),
    isIssuerNamed: true,
  };
  const { promise: outcomePromise, resolve } = Promise.withResolvers<FileOutcome>();
  const events: NotarizeEvents = { onBytes() {}, onOutcome: (_file, outcome) => resolve(outcome) };
  if (store)
    await storeFiles(
      yieldSingleFile(path),
      { ...notarizeOptions, server, purpose, journal: createUploadJournal(data, server) },
      events,
    );
  else await notarizeFiles(yieldSingleFile(path), notarizeOptions, events);
  return toNotarized(await outcomePromise);
}

/** Converts a file's outcome to the library's result. @throws the outcome's error, if it has one */
export function toNotarized(outcome: FileOutcome): Notarized {
  if ("error" in outcome) throw outcome.error;
  const { status, proofPath, digest, object } = outcome;
  const result = { status, proof: proofPath, hash: encodeHex(digest), ...omitUndefined({ object }) };
  if (outcome.status === "already") return result;
  return { ...result, index: outcome.index, ...listStillInForce(outcome) };
}

async function* yieldSingleFile(path: string): AsyncGenerator<FoundFile> {
  yield { path, relativePath: basename(path) };
}

/** @throws USAGE, USAGE_FILE */
function checkArguments(path: string | FileContent, options: NotarizeOptions): void {
  if (!isContent(path)) checkPathOrBytes(path, "The file");
  checkOptions(options, {
    ...signingOptionKinds,
    type: "string",
    supersedes: "object",
    revive: "boolean",
    store: "boolean",
    recordClass: "string",
    purpose: "string",
    token: "string",
  });
  if (options.supersedes !== undefined) {
    checkString(options.supersedes.reason, "supersedes.reason");
    if (options.supersedes.trust !== undefined) checkString(options.supersedes.trust, "supersedes.trust");
    checkOptions({ all: options.supersedes.all, only: options.supersedes.only }, { all: "boolean", only: "boolean" });
  }
  if (!options.store && (options.recordClass ?? options.purpose) !== undefined)
    throw new AttestryError("USAGE", "The options recordClass and purpose require store: true.");
  if (options.addPage && (options.subject === undefined || options.supersedes !== undefined))
    throw new AttestryError("USAGE", "The option addPage requires subject, and excludes supersedes.");
  if (typeof path !== "string") checkNoFileOptions(options);
  else if (!withFileErrors(path, "read", () => statSync(path)).isFile())
    throw new AttestryError(
      "USAGE_FILE",
      `${path} is not a file. Call notarizeFolder, or notarize for each file of a folder.`,
      {
        data: { path },
      },
    );
}
