/** Registers a hash for the library: signed with the caller's key, or by the notary for the holder of a token. */
import { randomUUID } from "node:crypto";
import {
  AttestryError,
  decodeBase64,
  encodeHex,
  equalBytes,
  isAttestryError,
  leafHash,
  openSealedPdf,
  type ProofFile,
  parseProofFile,
  type Signer,
  tidyText,
} from "@attestry/core";
import { collectEntries, createNotaryClient, maxLookedUp } from "@attestry/core/client";
import { createSend } from "@attestry/core/internal/http";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { retry } from "@attestry/core/retry";
import { readProof, relationTo } from "../files/read-proof.ts";
import { checkMayRevoke } from "../notarize/check-may-revoke.ts";
import { connectIssuer } from "../notarize/connect-issuer.ts";
import { createOtherContentFinder } from "../notarize/other-content.ts";
import { computeRetryDelayMs, registerStatement } from "../notarize/register-statements.ts";
import { signDigest } from "../notarize/sign-file.ts";
import { withCopiesOf } from "../notarize/supersede-copies.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { dataFolder } from "../settings/cli-settings.ts";
import { resolveIdentity } from "../settings/identity.ts";
import { omitUndefined, requireKey } from "./arguments.ts";
import type { NotarizedBytes, NotarizeOptions } from "./types.ts";

type SignerOptions = Pick<NotarizeOptions, "server" | "data" | "key" | "token" | "issuer" | "chain">;

interface Claims extends Pick<NotarizeOptions, "supersedes"> {
  readonly subject?: string | undefined;
  readonly contentType?: string | undefined;
}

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

/** @param proof a path, or the bytes of a proof file or a sealed PDF @throws USAGE_FILE, MALFORMED_* */
export function loadProof(proof: string | Uint8Array): ProofFile {
  if (typeof proof === "string") return readProof(proof);
  try {
    return parseProofFile(openSealedPdf(proof)?.proof ?? proof);
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    const message = "What was given is not a proof or a sealed PDF. Give the proof that notarize returned.";
    throw new AttestryError(cause.code, message, { data: { reason: cause.message }, cause });
  }
}

export async function registerDigest(
  digest: Uint8Array,
  claims: Claims,
  options: SignerOptions,
): Promise<NotarizedBytes> {
  const key = chooseKey(options);
  const server = chooseServer(options);
  const { index, proof } = await (key === undefined
    ? registerWithToken(digest, claims, options)
    : registerWithKey(digest, claims, key, options));
  const { statement } = parseProofFile(proof);
  if (!equalBytes(statement.digest, digest))
    throw new AttestryError("VERIFY_DIGEST", "The notary's proof is of other content.");
  const [otherContent] = await createOtherContentFinder(
    server,
    statement.issuer,
    index,
  )([{ subject: claims.subject, digest }]);
  return { proof, hash: encodeHex(digest), index, ...omitUndefined({ otherContent }) };
}

async function registerWithKey(
  digest: Uint8Array,
  { subject, contentType, supersedes }: Claims,
  key: Signer,
  options: SignerOptions,
): Promise<{ readonly index: number; readonly proof: Uint8Array }> {
  const earlier = supersedes && loadProof(supersedes.proof);
  const relation = earlier && relationTo(earlier, "supersedes", supersedes.reason);
  const target = { server: chooseServer(options), data: dataFolder(options.data) };
  const connection = await connectIssuer(target, { subject, type: contentType }, relation, (notary) =>
    resolveIdentity(key, { issuer: options.issuer && tidyText(options.issuer), chain: options.chain }, notary),
  );
  if (earlier !== undefined) checkMayRevoke(connection.identity, earlier.statement, supersedes?.trust);
  const { supersedeCopies } =
    earlier && supersedes ? await withCopiesOf(connection, earlier.statement, supersedes.reason) : connection;
  const claims = omitUndefined({ subject, contentType, relation });
  const statement = await signDigest(digest, connection, claims);
  const registration = await registerStatement(connection.identity, connection.notary, statement);
  await supersedeCopies?.(digest, claims);
  return registration;
}

async function registerWithToken(
  digest: Uint8Array,
  { subject, contentType, supersedes }: Claims,
  options: SignerOptions,
): Promise<{ readonly index: number; readonly proof: Uint8Array }> {
  const file = { sha256: encodeHex(digest), contentType };
  if (supersedes === undefined) return postWithToken("/v1/notarize", { ...file, subject }, options);
  const earlier = loadProof(supersedes.proof);
  if ((subject ?? earlier.statement.subject) !== earlier.statement.subject)
    throw new AttestryError(
      "USAGE",
      `With a token, a replacement keeps its record number, ${earlier.statement.subject}.`,
    );
  const entry = await findEntryIndex(earlier, options);
  return postWithToken("/v1/supersede", { ...file, entry, reason: supersedes.reason }, options);
}

/**
 * Looks up the index of the proof's entry at this notary. The index in the proof cannot be used: it may be from another
 * log, and the same number would then be another entry here.
 * @throws NOT_FOUND
 */
export async function findEntryIndex({ statement }: ProofFile, { server, data }: SignerOptions): Promise<number> {
  const notary = createNotaryClient({ url: chooseServer({ server, data }) });
  const { entries } = await collectEntries(notary, { digest: statement.digest, issuer: statement.issuer }, maxLookedUp);
  const wanted = encodeHex(leafHash(statement.entry));
  const index = entries.find((entry) => entry.leafHash === wanted)?.index;
  if (index === undefined) throw new AttestryError("NOT_FOUND", "This notary does not have the proof's entry.");
  return index;
}

/** Repeats the request while the notary is busy or unreachable. Its idempotency key keeps that from registering twice. */
export async function postWithToken(
  path: string,
  request: object,
  { server, data, token = "" }: SignerOptions,
): Promise<{ readonly index: number; readonly proof: Uint8Array }> {
  const send = createSend({ url: chooseServer({ server, data }), token });
  const headers = { "idempotency-key": randomUUID() };
  const bytes = await retry(
    () => send({ path, method: "POST", body: JSON.stringify(request), contentType: "application/json", headers }),
    (error, failures) =>
      isAttestryError(error) && error.facts.retry
        ? computeRetryDelayMs(error, retryDelaysSeconds[failures - 1])
        : undefined,
  );
  const answer = tryParseJson(bytes, answerSchema);
  if (answer === undefined)
    throw new AttestryError("UNAVAILABLE_SERVER", "The server's answer is not a notary's. Check the address.");
  return { index: answer.entry, proof: decodeBase64(answer.proof) };
}
