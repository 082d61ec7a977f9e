/**
 * Downloads revocation data from certificate authorities. The data is signed, so the connection needs no protection.
 */

import { AttestryError } from "@attestry/core";
import { readBodyUpTo } from "@attestry/core/internal/body";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";

const maxResponseBytes = 8 * 1024 * 1024;
const timeoutMs = 10_000;

/** @throws UNAVAILABLE_SERVER */
export async function download(
  url: string,
  post?: { readonly type: string; readonly body: Uint8Array },
): Promise<Buffer> {
  const createError = (problem: string, cause?: unknown): AttestryError =>
    new AttestryError("UNAVAILABLE_SERVER", `${url} ${problem}`, { cause });
  const request = post && { method: "POST", headers: { "content-type": post.type }, body: post.body as BodyInit };
  try {
    const response = await fetch(url, { ...request, signal: AbortSignal.timeout(timeoutMs) });
    const body = await readBodyUpTo(response, maxResponseBytes, () => createError("sends more than 8 MiB."));
    if (!response.ok) throw createError(`answers with status ${response.status}.`);
    return Buffer.from(body);
  } catch (cause) {
    throw cause instanceof AttestryError ? cause : createError(describeConnectionFailure(cause), cause);
  }
}
