/** What erasures mean for the search index. Each erasure is from `encodeErasure`. */
import { parseErasure } from "@attestry/core/register";
import type { Secrets } from "../store/secrets/secrets.ts";

export const digestsOf = (erasures: readonly Uint8Array[]): string[] =>
  erasures.flatMap((body) => parseErasure(body).digests);

/** Leaves out the erased values, even if somebody has put their rows back. Only a key can be given a name again. */
export function withoutErased(secrets: Secrets, erasures: readonly Uint8Array[]): Secrets {
  const erasedDigests = new Set(digestsOf(erasures));
  return {
    ...secrets,
    async decryptAll(...query) {
      const findOpening = await secrets.decryptAll(...query);
      return (hash) =>
        erasedDigests.has(hash) && findOpening(hash)?.salt.length !== 0 ? undefined : findOpening(hash);
    },
  };
}
