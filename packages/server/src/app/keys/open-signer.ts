/** Opens a private key wherever an agency keeps it. */
import { AttestryError, type Signer } from "@attestry/core/signing";
import { createFileSigner, type Passphrase } from "@attestry/platform/internal/keys";
import { openTokenSigner } from "./token-signer.ts";

/**
 * @param address a PEM file, a `pkcs11:` address, or the `https:` address of a key in Azure Key Vault
 * @param options the passphrase is also a token's PIN; `ask` is called if one is needed and none was given
 * @throws as `createFileSigner`, `openTokenSigner` and `openAzureSigner`
 */
export async function openSigner(
  address: string,
  { passphrase, ask = throwMissingPassphrase }: Passphrase & { readonly ask?: () => Promise<string> },
): Promise<Signer> {
  if (address.startsWith("pkcs11:")) return openTokenSigner(address, async () => passphrase ?? ask());
  if (address.startsWith("https://"))
    return (await import("@attestry/vault/internal/azure-drivers")).openAzureSigner(address);
  try {
    return await createFileSigner(address, { passphrase });
  } catch (error) {
    if (!(error instanceof AttestryError) || error.code !== "USAGE_PASSPHRASE" || passphrase !== undefined) throw error;
    return createFileSigner(address, { passphrase: await ask() });
  }
}

async function throwMissingPassphrase(): Promise<never> {
  throw new AttestryError("USAGE_PASSPHRASE", "The key needs a passphrase or a PIN, and none was given.");
}
