/**
 * The oldest server that a client works with. An older one ignores some options and lacks some routes, so its answers
 * would look complete and be wrong.
 */
import { AttestryError } from "../errors.ts";
import type { NotaryStatus } from "./notary-status.ts";

/** Signing files needs a server that refuses withdrawn content by itself, since no client checks for it. */
const oldestMinorVersions = { reading: 7, signing: 8 } as const;

/** A mirror passes whatever its version, since its files are signed data that stays valid. @throws UNSUPPORTED_SERVER */
export function checkServerVersion(
  { version, mirror }: Pick<NotaryStatus, "version" | "mirror">,
  url: string,
  use: keyof typeof oldestMinorVersions = "reading",
): void {
  const oldest = oldestMinorVersions[use];
  const [oldVersion, minor = oldest] = /^0\.(\d)\.\d{1,3}/.exec(version) ?? [];
  if (Number(minor) >= oldest || mirror !== undefined) return;

  const message = `The server at ${new URL(url).origin} runs Attestry ${oldVersion}, which is too old. Ask its operator to upgrade it to 0.${oldest}.0 or later.`;
  throw new AttestryError("UNSUPPORTED_SERVER", message, { data: { version: oldVersion } });
}
