/** Registers signed statements with retries: unanswered ones are sent again unchanged, so each is registered once. */

import { AttestryError, type ErrorCode, encodeProofFile, isAttestryError, type ProofFile } from "@attestry/core";
import type { NotaryClient, RegisterOptions, Registration } from "@attestry/core/client";
import { retry } from "@attestry/core/retry";
import { enrolmentHint, type Identity } from "../settings/identity.ts";

/** The seconds to wait before each retry. They add up to 7 seconds. */
const retryDelaysSeconds = [0.25, 0.75, 2, 4] as const;
const maxRetryDelaySeconds = 15;

/** A file's entry. `wasWithdrawn`: its issuer had revoked or replaced the content, and `revive` has put it back in force. */
export interface RegisteredFile {
  readonly index: number;
  readonly proof: Uint8Array;
  readonly wasWithdrawn?: true;
}

interface SigningNotary {
  readonly identity: Identity;
  readonly notary: Pick<NotaryClient, "register">;
}

/** Registers statements about files, with retries. Adds to each of the server's refusals what the user can do. */
export async function registerFiles(
  { identity, notary }: SigningNotary,
  statements: readonly Uint8Array[],
  { revive = false, addPage = false }: RegisterOptions = {},
): Promise<(RegisteredFile | { readonly error: AttestryError })[]> {
  const register = (batch: readonly Uint8Array[], options: RegisterOptions): Promise<Registration[]> =>
    registerWithRetries({ register: (pending) => notary.register(pending, options) }, batch);

  // The first request does not revive, since only its refusals show which files were withdrawn.
  const results = await register(statements, { addPage });
  const isRevived = (result: Registration | undefined): boolean =>
    revive && result !== undefined && "error" in result && result.error.code === "POLICY_WITHDRAWN";
  const withdrawn = statements.filter((_, position) => isRevived(results[position]));
  const revivals = withdrawn.length === 0 ? [] : await register(withdrawn, { addPage, revive });

  return results.map((first) => {
    const result = isRevived(first) ? { ...(revivals.shift() as Registration), wasWithdrawn: true as const } : first;
    return "error" in result ? { error: explainRefusal(identity, withRemedy(result.error)) } : result;
  });
}

/** As `registerFiles`. @throws the server's refusal */
export async function registerOneFile(
  signer: SigningNotary,
  statement: Uint8Array,
  options: RegisterOptions = {},
): Promise<RegisteredFile> {
  return unwrap<RegisteredFile>(await registerFiles(signer, [statement], options));
}

const remedies: Partial<Record<ErrorCode, string>> = {
  POLICY_WITHDRAWN: "If it should be in force again, name the file by itself and add --revive.",
  POLICY_NUMBER_TAKEN:
    "If this is another page of that record, add --add-page. If it is a new version, notarize it with --supersedes PROOF --reason WHY.",
};

export function withRemedy(error: AttestryError): AttestryError {
  const { code, message, data } = error;
  return code in remedies ? new AttestryError(code, `${message} ${remedies[code]}`, { data }) : error;
}

function unwrap<Result extends object>([result]: readonly (Result | { readonly error: AttestryError })[]): Result {
  if (result === undefined || "error" in result) throw result?.error ?? new AttestryError("FATAL_INTERNAL");
  return result;
}

/** If the error means that the key is not enrolled, adds how to enroll it. Other errors are returned unchanged. */
export function explainRefusal(identity: Identity, error: AttestryError): AttestryError {
  if (!isNotEnrolled(error)) return error;
  const { code, message } = error;
  const reason = code === "VERIFY_CERTIFICATE" ? message : "Your key is not enrolled at the server.";
  return new AttestryError(code, `${reason} ${enrolmentHint(identity)}`);
}

function isNotEnrolled({ code }: AttestryError): boolean {
  return code === "POLICY_ISSUER_UNKNOWN" || code === "VERIFY_CERTIFICATE";
}

/** A proof's statement, with the certificates that a log needs if it has lost the entry. */
export function encodeForResubmission({ statement, evidence: { chain } }: ProofFile): Uint8Array {
  return encodeProofFile({ statement, evidence: chain === undefined ? {} : { chain }, receipts: [] });
}

/** Registers a manifest or a redacted copy, which may repeat earlier content. @throws the server's refusal */
export async function registerStatement(
  identity: Identity,
  notary: Pick<NotaryClient, "register">,
  statement: Uint8Array,
): Promise<RegisteredFile> {
  const results = await registerWithRetries(notary, [statement]);
  return unwrap<RegisteredFile>(
    results.map((result) => ("error" in result ? { error: explainRefusal(identity, result.error) } : result)),
  );
}

/**
 * As `NotaryClient.register`, with retries while the notary is unreachable or busy.
 * @throws the last attempt's error; a statement that is refused, or still delayed after the last attempt, has its own
 *   error
 */
export async function registerWithRetries(
  notary: Pick<NotaryClient, "register">,
  statements: readonly Uint8Array[],
  delaysSeconds: readonly number[] = retryDelaysSeconds,
): Promise<Registration[]> {
  const results: Registration[] = [];
  let pendingPositions = statements.map((_, position) => position);
  let attempts = 0;
  const registerPending = async (): Promise<Registration[]> => {
    const isLast = attempts++ >= delaysSeconds.length;
    const registrations = await notary.register(pendingPositions.map((position) => statements[position] as Uint8Array));
    for (const [index, registration] of registrations.entries())
      results[pendingPositions[index] as number] = registration;
    pendingPositions = pendingPositions.filter((position) => isRetryable(results[position]));
    if (pendingPositions.length > 0 && !isLast) throw new AttestryError("PUSHBACK"); // so that the remaining statements are sent again
    return results;
  };
  return retryWhileUnavailable(registerPending, delaysSeconds);
}

/** Repeats a request while the notary is unreachable or busy. @throws the last attempt's error */
export function retryWhileUnavailable<T>(
  request: () => Promise<T>,
  delaysSeconds: readonly number[] = retryDelaysSeconds,
): Promise<T> {
  return retry(request, (error, failures) =>
    isAttestryError(error) && error.facts.retry ? computeRetryDelayMs(error, delaysSeconds[failures - 1]) : undefined,
  );
}

/** Milliseconds before a retry: the planned seconds, or more if the notary asks for it. Undefined if none is planned. */
export function computeRetryDelayMs({ data }: AttestryError, plannedSeconds: number | undefined): number | undefined {
  if (plannedSeconds === undefined) return undefined;
  return Math.min(Math.max(plannedSeconds, Number(data["retryAfter"] ?? 0)), maxRetryDelaySeconds) * 1000;
}

function isRetryable(result: Registration | undefined): boolean {
  return result !== undefined && "error" in result && result.error.facts.retry;
}

/** Whether every further file would be refused for the same reason. */
export function isFatalForRun(error: AttestryError): boolean {
  return error.facts.retry || isNotEnrolled(error) || error.code === "POLICY_ISSUER_REVOKED";
}
