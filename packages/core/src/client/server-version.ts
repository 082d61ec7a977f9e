/**
 * The oldest server that a client works with. An older one ignores some options and lacks some routes, so its answers
 * would look complete and be wrong.
 */
import { AttestryError } from "../errors.ts";
import type { NotaryStatus } from "./notary-status.ts";

/** A mirror passes whatever its version, since its files are signed data that stays valid. @throws UNSUPPORTED_SERVER */
export function checkServerVersion({ version, mirror }: Pick<NotaryStatus, "version" | "mirror">, url: string): void {
  const oldVersion = /^0\.[0-6]\.\d{1,3}/.exec(version)?.[0];
  if (oldVersion === undefined || mirror !== undefined) return;

  const message = `The server at ${new URL(url).origin} runs Attestry ${oldVersion}, which is too old. Ask its operator to upgrade it to 0.7.0 or later.`;
  throw new AttestryError("UNSUPPORTED_SERVER", message, { data: { version: oldVersion } });
}
