/**
 * Downloads revocation data from certificate authorities. The data is signed, so the connection needs no protection.
 */
import { AttestryError } from "@attestry/core";

const longestAnswer = 8 * 1024 * 1024;
const timeout = 10_000;

/** @throws UNAVAILABLE_SERVER */
export async function download(
  url: string,
  post?: { readonly type: string; readonly body: Uint8Array },
): Promise<Buffer> {
  const failed = (what: string, cause?: unknown): AttestryError =>
    new AttestryError("UNAVAILABLE_SERVER", `${url} ${what}.`, { cause });
  const request = post && { method: "POST", headers: { "content-type": post.type }, body: post.body as BodyInit };
  const parts: Uint8Array[] = [];
  let length = 0;
  try {
    const response = await fetch(url, { ...request, signal: AbortSignal.timeout(timeout) });
    for await (const part of response.body ?? []) {
      length += part.length;
      if (length > longestAnswer) throw failed("sends more than 8 MiB");
      parts.push(part);
    }
    if (!response.ok) throw failed(`answers with status ${response.status}`);
  } catch (cause) {
    throw cause instanceof AttestryError ? cause : failed("cannot be reached", cause);
  }
  return Buffer.concat(parts, length);
}
