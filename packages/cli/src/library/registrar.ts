/** Registers a hash for the library: signed with the caller's key, or by the notary for the holder of a token. */
import { randomUUID } from "node:crypto";
import {
  AttestryError,
  decodeBase64,
  encodeHex,
  equalBytes,
  parseProofFile,
  type Signer,
  tidyText,
} from "@attestry/core";
import { createNotaryClient, type HttpOptions } from "@attestry/core/client";
import { createSend } from "@attestry/core/internal/http";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { isTransientUploadError } from "@attestry/core/internal/store";
import { entrySourceOf, parseScope, planEnding } from "@attestry/core/internal/versions";
import { retry } from "@attestry/core/retry";
import { connectIssuer } from "../notarize/connect-issuer.ts";
import { checkStillCurrent, type FileEnding, type FileReplacement } from "../notarize/end-entries.ts";
import type { RegistrationNotes } from "../notarize/file-outcome.ts";
import type { IssuerConnection } from "../notarize/issuer-connection.ts";
import { readEarlierFile } from "../notarize/read-earlier-file.ts";
import { type FileClaims, type FileRegistration, registerFile } from "../notarize/register-file.ts";
import { computeRetryDelayMs, type RegisteredFile, retryWhileUnavailable } from "../notarize/register-statements.ts";
import { requiredTokenOptions } from "../settings/administrator-token.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { dataFolder } from "../settings/cli-settings.ts";
import { resolveIdentity } from "../settings/identity.ts";
import { requireKey } from "./arguments.ts";
import { findEntryIndex, resolveReference } from "./file-reference.ts";
import { checkSigningServer } from "./server-status.ts";
import type { NotarizedBytes, NotarizeOptions, Revoked } from "./types.ts";

type SignerOptions = Pick<NotarizeOptions, "server" | "data" | "key" | "token" | "issuer" | "chain">;

const answerSchema = v.object({ entry: v.number(), proof: v.string() });
const retryDelaysSeconds = [0.25, 0.75, 2, 4];

/** The caller's key, or undefined if the notary is to sign for the token. @throws USAGE */
export function chooseKey(options: SignerOptions | undefined): Signer | undefined {
  if (options?.key !== undefined) return requireKey(options);
  if (!options?.token)
    throw new AttestryError(
      "USAGE",
      'Pass a loaded key, { key: await loadKey("key.pem") }, or a token with the role issuer, { token }.',
    );
  if ((options.issuer ?? options.chain) !== undefined)
    throw new AttestryError(
      "USAGE",
      "The options issuer and chain require a key. With a token, its name is the issuer.",
    );
  return undefined;
}

/** @throws USAGE, USAGE_FILE, MALFORMED_* */
export async function readReplacedFile(options: NotarizeOptions): Promise<FileEnding | undefined> {
  const { supersedes } = options;
  if (supersedes === undefined) return undefined;
  const { reason, trust } = supersedes;
  const proof = await resolveReference(supersedes.proof, "supersedes.proof", options);
  return { ...readEarlierFile(proof), reason, trust, scope: parseScope(supersedes) };
}

/** The server's address, and the token for its vault. @throws POLICY_UNAUTHORISED */
export function chooseVaultAccess(options: SignerOptions, tokenDescription: string): HttpOptions {
  const { token, data } = options;
  const url = chooseServer(options);
  return { url, ...(token === undefined ? requiredTokenOptions({ server: url, data }, tokenDescription) : { token }) };
}

export function connectWithKey(
  key: Signer,
  claims: Parameters<typeof connectIssuer>[1],
  options: SignerOptions,
): Promise<IssuerConnection> {
  const signer = { issuer: options.issuer && tidyText(options.issuer), chain: options.chain };
  const target = { server: chooseServer(options), data: dataFolder(options.data) };
  return connectIssuer(target, claims, (notary) => resolveIdentity(key, signer, notary));
}

export async function registerDigest(
  digest: Uint8Array,
  claims: FileClaims,
  options: SignerOptions,
): Promise<FileRegistration> {
  const key = chooseKey(options);
  const { subject, contentType: type, replaces } = claims;
  if (key !== undefined)
    return registerFile(
      await connectWithKey(key, { subject, type, reason: replaces?.reason }, options),
      digest,
      claims,
    );

  const registration = await registerWithToken(digest, claims, options);
  checkProofCovers(registration.proof, digest);
  return registration;
}

/** @throws VERIFY_DIGEST */
export function checkProofCovers(proof: Uint8Array, digest: Uint8Array): void {
  if (!equalBytes(parseProofFile(proof).statement.digest, digest))
    throw new AttestryError("VERIFY_DIGEST", "The server's proof is of other content.");
}

export function toNotarizedBytes(digest: Uint8Array, registration: FileRegistration): NotarizedBytes {
  const { proof, index } = registration;
  return { proof, hash: encodeHex(digest), index, ...listStillInForce(registration) };
}

export function listStillInForce({ stillInForce = [] }: RegistrationNotes): Pick<Revoked, "stillInForce"> {
  return stillInForce.length === 0 ? {} : { stillInForce: stillInForce.flatMap(({ index }) => index ?? []) };
}

function registerWithToken(digest: Uint8Array, claims: FileClaims, options: SignerOptions): Promise<RegisteredFile> {
  const { subject, contentType, revive, addPage, original, replaces } = claims;
  if (replaces !== undefined) {
    checkNumberKept(replaces, subject);
    return endWithToken(replaces, { digest, contentType, revive }, options);
  }

  const file = { sha256: encodeHex(digest), contentType, subject, original: original && encodeHex(original) };
  return postWithToken("/v1/notarize", { ...file, revive, addPage }, options);
}

/** @throws USAGE */
export function checkNumberKept({ proof: { statement } }: FileEnding, subject: string | undefined): void {
  if ((subject ?? statement.subject) !== statement.subject)
    throw new AttestryError("USAGE", `With a token, a replacement keeps its record number, ${statement.subject}.`);
}

/**
 * Revokes or replaces a file. The server plans each request by the same rules, but it does not see the files on this
 * disk. So the plan is made here first, and each entry gets a request, which does nothing if the entry has ended by then.
 * @param endTarget sends the request for the file's own entry, in place of the usual one
 */
export async function endWithToken(
  ending: FileEnding,
  replacement: FileReplacement | undefined,
  options: SignerOptions,
  endTarget?: (entry: number) => Promise<RegisteredFile>,
): Promise<FileRegistration> {
  const { reason, scope } = ending;
  const target = ending.proof.statement;
  const notary = createNotaryClient({ url: chooseServer(options) });
  const request = { ...ending, target, signer: target.issuer, replacement };
  const plan = await retryWhileUnavailable(() => planEnding(entrySourceOf(notary), request));

  const file = replacement && { sha256: encodeHex(replacement.digest), contentType: replacement.contentType };
  const members = { ...file, reason, ...(scope && { [scope]: true }) };
  const end = (entry: number): Promise<RegisteredFile> =>
    postWithToken(file ? "/v1/supersede" : "/v1/revoke", { ...members, entry, revive: replacement?.revive }, options);

  const result = await (endTarget ?? end)(await findEntryIndex(plan.target.statement, options));
  for (const { index } of plan.others) await end(index);
  checkStillCurrent(result.index, result.proof);
  return { ...result, stillInForce: plan.remaining };
}

/** Repeats a request while the notary is busy or unreachable, or an earlier attempt still holds an upload. */
export function retryRequest<T>(attempt: () => Promise<T>): Promise<T> {
  return retry(attempt, (error, failures) =>
    isTransientUploadError(error) ? computeRetryDelayMs(error, retryDelaysSeconds[failures - 1]) : undefined,
  );
}

/** The idempotency key keeps a repeated request from registering twice. */
async function postWithToken(
  path: string,
  request: object,
  { server, data, token = "" }: SignerOptions,
): Promise<RegisteredFile> {
  const url = chooseServer({ server, data });
  await checkSigningServer(url);

  const send = createSend({ url, token });
  const headers = { "idempotency-key": randomUUID() };
  const body = JSON.stringify(request);
  const bytes = await retryRequest(() =>
    send({ path, method: "POST", body, contentType: "application/json", headers }),
  );
  const answer = tryParseJson(bytes, answerSchema);
  if (answer === undefined)
    throw new AttestryError("UNAVAILABLE_SERVER", "The answer is not from an Attestry server. Check the URL.");
  return { index: answer.entry, proof: decodeBase64(answer.proof) };
}
