/** Version 0.1.0 gave its time stamp authority a root that may not sign revocation lists. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { isAttestryError, parsePemCertificates } from "@attestry/core";
import { parseCertificate } from "@attestry/core/timestamp";
import { readPrivateFile, replacePrivateFile } from "@attestry/platform/internal/system";
import {
  encodePemChain,
  loadAuthorityRoot,
  type NotaryAuthorityOptions,
  reissueRoot,
} from "@attestry/platform/internal/tsa";

/** Issues such a root again, with the same name and key. A damaged authority does not keep the notary from starting. */
export async function upgradeAuthorityRoot(
  options: Pick<NotaryAuthorityOptions, "folder" | "passphrase" | "logger">,
): Promise<void> {
  const path = join(options.folder, "tsa-certificates.pem");
  if (!existsSync(path)) return;
  try {
    const chain = parsePemCertificates(await readPrivateFile(path));
    if (chain.map(parseCertificate).at(-1)?.keyUsage?.includes("cRLSign") !== false) return;
    const root = await loadAuthorityRoot(chain, options);
    if (root === undefined) return;
    await replacePrivateFile(path, encodePemChain(chain.with(-1, await reissueRoot(root.certificate, root.key))));
  } catch (err) {
    if (!isAttestryError(err)) throw err;
    options.logger.error({ err }, "the root of the time stamp authority could not be checked or issued again");
  }
}
