/** The signer on this machine: the key, the issuer's name in statements, and certificates if there are any. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  AttestryError,
  encodeBase64Url,
  encodeCoseKey,
  isAttestryError,
  keyThumbprint,
  type Signer,
  thumbprintUri,
  tidyText,
} from "@attestry/core";
import { type NotaryClient, withinRate } from "@attestry/core/client";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import type { Command } from "commander";
import type { Output } from "../terminal/output.ts";
import { promptPassphrase } from "../terminal/prompt-passphrase.ts";
import { checkText, isLoopback, parseOptionValue, readCertificates, rethrowAsUsageError } from "./cli-settings.ts";
import { importKeysModule } from "./import-keys-module.ts";
import { readNewPassphrase, unlockWithPassphrase } from "./passphrase.ts";
import { isVbsKey, openWindowsKey } from "./vbs-key.ts";

export interface Identity {
  readonly signer: Signer;
  /** CWT `iss` of the signer's statements. */
  readonly issuer: string;
  /** The certificates in DER, starting with the signer's. */
  readonly chain?: readonly Uint8Array[] | undefined;
}

export interface IdentityOptions {
  readonly key?: string;
  readonly issuer?: string;
  readonly chain?: string;
  readonly passphraseFile?: string;
}

export function addIdentityOptions(command: Command): Command {
  return command
    .option(
      "--key <file>",
      "sign with this private key: a file, a pkcs11: URI or vbs:NAME (default: keys/issuer.pem in the data folder)",
    )
    .option("--passphrase-file <file>", "file with the key's passphrase (or set ATTESTRY_PASSPHRASE)")
    .option("--issuer <name>", "issuer's name (default: the one that the key is enrolled under)", tidyText)
    .option("--chain <file>", "certificates of the key, up to its root (PEM, DER or PKCS #7)");
}

export function isIdentityNamed({ key, issuer, chain }: IdentityOptions): boolean {
  return (key ?? issuer ?? chain) !== undefined;
}

export function issuerKeyPath(dataFolder: string): string {
  return join(dataFolder, "keys", "issuer.pem");
}

/**
 * Loads the signing key. The data folder's own key is created if there is none yet.
 * @param target Without a notary, an unnamed key is named by its thumbprint. This suits a recorder, which asks the
 * notary for its name later.
 * @throws USAGE_FILE, USAGE_PASSPHRASE, MALFORMED_KEY, MALFORMED_CERTIFICATE, VERIFY_KEY_MISMATCH, NOT_FOUND, UNAVAILABLE_*
 */
export async function loadIdentity(
  options: IdentityOptions,
  target: { readonly dataDir: string; readonly server: string; readonly notary?: NotaryClient },
  output: Output,
): Promise<Identity> {
  checkText("--issuer", options.issuer);
  if (isVbsKey(options.key)) return resolveIdentity(await openWindowsKey(options.key), options, target.notary);
  const signer = options.key?.startsWith("pkcs11:")
    ? await openTokenKey(options.key, options.passphraseFile)
    : await openKeyFile(options, target, output);
  return resolveIdentity(signer, options, target.notary);
}

/**
 * Opens a key on a hardware token, with the passphrase as its PIN. The PIN is tried once, with no variants, since a
 * card locks itself after a few wrong attempts.
 */
async function openTokenKey(uri: string, pinFile: string | undefined): Promise<Signer> {
  const { openTokenSigner } = await importKeysModule();
  return openTokenSigner(uri, async () => readNewPassphrase(pinFile) ?? promptPassphrase("PIN of the token: "));
}

async function openKeyFile(
  options: IdentityOptions,
  target: { readonly dataDir: string; readonly server: string },
  output: Output,
): Promise<Signer> {
  const path = options.key ?? issuerKeyPath(target.dataDir);
  const { passphraseFile } = options;
  if (options.key === undefined && !existsSync(path))
    await createSigningKey(path, readNewPassphrase(passphraseFile), target.server, output);
  const { createFileSigner } = await importKeysModule();
  const loadSigner = async (passphrase: string | undefined): Promise<Signer> => {
    try {
      return await createFileSigner(path, { passphrase });
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "USAGE_PASSPHRASE" || passphrase !== undefined) throw error;
      return createFileSigner(path, { passphrase: await promptPassphrase(`Passphrase for ${path}: `) });
    }
  };
  const signerPromise = unlockWithPassphrase(passphraseFile, loadSigner);
  return options.key === undefined ? signerPromise : signerPromise.catch(rethrowAsUsageError(`--key ${path}`));
}

/** Pairs the key with an issuer name: `issuer` if given, else the certificate's name, else the key's enrolled name. */
export async function resolveIdentity(
  signer: Signer,
  { issuer, chain }: { readonly issuer?: string | undefined; readonly chain?: string | undefined },
  notary: NotaryClient | undefined,
): Promise<Identity> {
  if (chain !== undefined) return loadCertifiedIdentity(signer, chain, issuer);
  return {
    signer,
    issuer: issuer ?? (notary === undefined ? thumbprintNameOf(signer) : await fetchEnrolledName(signer, notary)),
  };
}

/** The instructions for an administrator to enroll this key. */
export function enrolmentHint(identity: Identity): string {
  const instruction = "then run the same command again. To enroll it";
  if (identity.chain !== undefined)
    return `An administrator must enroll its root; ${instruction}: attestry issuer add --root ROOT.pem`;
  const key = encodeBase64Url(encodeCoseKey(identity.signer.publicKey));
  return `An administrator of the server must enroll it; ${instruction}: attestry issuer add --key ${key} --name ${identity.issuer}`;
}

async function createSigningKey(
  path: string,
  passphrase: string | undefined,
  server: string,
  output: Output,
): Promise<void> {
  if (passphrase === undefined && !isLoopback(server)) {
    throw new AttestryError(
      "USAGE_PASSPHRASE",
      `There is no signing key at ${path}. Create one first: attestry key new`,
      {
        data: { path },
      },
    );
  }
  const { createKeyFile } = await importKeysModule();
  try {
    await createKeyFile(path, { passphrase });
    output.note(`Created a signing key: ${path}${passphrase === undefined ? " (not encrypted; mode 0600)" : ""}`);
  } catch (error) {
    if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error; // another process created it first: use that key
  }
}

/** The key's thumbprint (RFC 9679). */
function thumbprintNameOf(signer: Signer): string {
  return thumbprintUri(keyThumbprint(signer.publicKey));
}

/**
 * The name that the notary has for the key; the key's thumbprint if the notary says that it has none.
 * @throws UNAVAILABLE_*: under a guessed name, the signer could not revoke its own statements
 */
export async function fetchEnrolledName(signer: Signer, notary: NotaryClient): Promise<string> {
  const thumbprintName = thumbprintNameOf(signer);
  const issuers = await withinRate(() => notary.listIssuers());
  return (
    issuers.find(({ kind, thumbprint }) => kind === "key" && thumbprintName.endsWith(thumbprint))?.issuer ??
    thumbprintName
  );
}

async function loadCertifiedIdentity(signer: Signer, path: string, issuer: string | undefined): Promise<Identity> {
  const { checkChain, orderChain, parseCertificate, preferredIssuerName } = await import("@attestry/core/x509");
  const certificates = parseOptionValue(`--chain ${path}`, () => readCertificates(path).map(parseCertificate));
  const chain = orderChain(certificates, signer.publicKey);
  const [certificate] = chain;
  if (certificate === undefined)
    throw new AttestryError("VERIFY_KEY_MISMATCH", `None of the certificates in ${path} has the signing key.`);
  const expired = chain.find(({ notAfter }) => notAfter * 1000 < Date.now());
  if (expired !== undefined) {
    const expiryDate = formatZonedTime(expired.notAfter);
    const message = `--chain ${path}: the certificate of ${expired.subject} expired on ${expiryDate}. Get a new one from its issuer.`;
    throw new AttestryError("USAGE", message);
  }
  // Check the chain here, so that a later refusal by the notary can only be about the enrollment.
  const ders = chain.map(({ der }) => der);
  await checkChain({ chain: ders, roots: ders.slice(-1), at: Date.now() / 1000 });
  const name = issuer ?? preferredIssuerName(certificate);
  if (name === undefined)
    throw new AttestryError("USAGE", "The certificate has no usable name. Specify the issuer: --issuer NAME");
  return { signer, issuer: name, chain: ders };
}
