/** The library's `notarize`. */
import { statSync } from "node:fs";
import { basename } from "node:path";
import { AttestryError, encodeHex, type Signer, sha256, tidyText } from "@attestry/core";
import { withFileErrors } from "../file-errors.ts";
import { hashFile } from "../files/hash-file.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { checkClaimValues, connectIssuer } from "../notarize/connect-issuer.ts";
import type { FileOutcome } from "../notarize/file-outcome.ts";
import { type NotarizeEvents, notarizeFiles } from "../notarize/notarize-files.ts";
import { existingProofError, readProofStatus } from "../notarize/proof-status.ts";
import { notarizeOneFile } from "../notarize/register-file.ts";
import { planProof, proofPathFor } from "../notarize/sign-file.ts";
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
import { fetchLogOrigins } from "./log-origins.ts";
import { chooseKey, listStillInForce, readReplacedFile, registerDigest, toNotarizedBytes } from "./registrar.ts";
import type { Notarized, NotarizedBytes, NotarizeOptions } from "./types.ts";

export async function notarize(
  file: string | Uint8Array,
  options: NotarizeOptions,
): Promise<Notarized | NotarizedBytes> {
  const key = chooseKey(options);
  checkArguments(file, options);
  const { type: contentType, supersedes, revive, addPage } = options;
  const subject = options.subject && tidyText(options.subject);
  checkClaimValues({ subject, type: contentType, reason: supersedes?.reason });
  if (typeof file === "string")
    return key === undefined ? notarizeWithToken(file, { ...options, subject }) : notarizeWithKey(file, key, options);

  const digest = sha256(file);
  const claims = omitUndefined({ subject, contentType, revive, addPage, replaces: readReplacedFile(options) });
  return toNotarizedBytes(digest, await registerDigest(digest, claims, options));
}

async function notarizeWithToken(path: string, options: NotarizeOptions): Promise<Notarized> {
  const { subject, type, out, force, revive, addPage, supersedes } = options;
  const file = { path, relativePath: basename(path) };
  const { digest } = await hashFile(path);
  const proofPath = proofPathFor(file, out);
  const claims = omitUndefined({ subject, contentType: type });
  const { status: localStatus, ...planned } = supersedes
    ? { status: "open" as const }
    : planProof(file, digest, omitUndefined({ out, force, revive }), claims);
  // The notary is asked only about a proof that fits otherwise.
  const logOrigins = localStatus === "proven" ? await fetchLogOrigins(options) : undefined;
  const requestedClaims = { ...claims, ...(logOrigins && { logOrigins }) };
  const status = logOrigins === undefined ? localStatus : readProofStatus(proofPath, digest, requestedClaims);
  if (status === "proven") return toNotarized({ status: "already", proofPath, digest });
  if (status !== "open") throw existingProofError(status, file, proofPath, requestedClaims);

  const runOptions = omitUndefined({
    ...claims,
    ...planned,
    out,
    revive,
    addPage,
    replaces: readReplacedFile(options),
  });
  const register = (_: Uint8Array, fileClaims: object) =>
    registerDigest(digest, { ...runOptions, ...fileClaims }, options);
  return toNotarized(await notarizeOneFile(file, runOptions, register, digest));
}

async function notarizeWithKey(path: string, key: Signer, options: NotarizeOptions): Promise<Notarized> {
  const { type, out, force, revive, addPage, store, recordClass, purpose = "storing", supersedes, chain } = options;
  const [subject, issuer] = [options.subject, options.issuer].map((text) => text && tidyText(text));
  const claims = { subject, type, purpose, recordClass, reason: supersedes?.reason };
  checkClaimValues(claims);
  checkText("--issuer", issuer);
  const replaces = readReplacedFile(options);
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
  return {
    ...result,
    index: outcome.index,
    ...listStillInForce(outcome),
  };
}

async function* yieldSingleFile(path: string): AsyncGenerator<FoundFile> {
  yield { path, relativePath: basename(path) };
}

/** @throws USAGE, USAGE_FILE */
function checkArguments(path: string | Uint8Array, options: NotarizeOptions): void {
  checkPathOrBytes(path, "The file");
  checkOptions(options, {
    ...signingOptionKinds,
    type: "string",
    supersedes: "object",
    store: "boolean",
    recordClass: "string",
    purpose: "string",
    token: "string",
  });
  if (options.supersedes !== undefined) {
    checkPathOrBytes(options.supersedes.proof, "supersedes.proof");
    checkString(options.supersedes.reason, "supersedes.reason");
    if (options.supersedes.trust !== undefined) checkString(options.supersedes.trust, "supersedes.trust");
    checkOptions({ all: options.supersedes.all, only: options.supersedes.only }, { all: "boolean", only: "boolean" });
  }
  if (!options.store && (options.recordClass ?? options.purpose) !== undefined)
    throw new AttestryError("USAGE", "The options recordClass and purpose require store: true.");
  if (options.store && (typeof path !== "string" || options.key === undefined))
    throw new AttestryError("USAGE", "The option store requires a path and a key.");
  if (typeof path !== "string") checkNoFileOptions({ out: options.out });
  else if (!withFileErrors(path, "read", () => statSync(path)).isFile())
    throw new AttestryError(
      "USAGE_FILE",
      `${path} is not a file. Call notarizeFolder, or notarize for each file of a folder.`,
      {
        data: { path },
      },
    );
}
