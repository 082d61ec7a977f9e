/** The options that name the agency's certificate for PDF signatures. */
import { AttestryError, type Signer } from "@attestry/core";
import type { PdfCertificate } from "@attestry/notary/internal/pades";
import { promptPassphrase } from "../terminal/prompt-passphrase.ts";
import { parseOptionValue, readBytes, readCertificates, rethrowAsUsageError } from "./cli-settings.ts";
import { importKeysModule } from "./import-keys-module.ts";
import { readNewPassphrase } from "./passphrase.ts";
import { readTimeStampAuthority } from "./time-stamp-authority.ts";

export interface PdfCertificateOptions {
  readonly pdfCertificate?: string | undefined;
  /** The key's path or address. Callers of the library may pass an open `Signer` instead. */
  readonly pdfKey?: string | Signer | undefined;
  readonly pdfPassphraseFile?: string | undefined;
  readonly pdfCrl?: readonly string[] | undefined;
  readonly pdfTsa?: string | undefined;
}

/**
 * Opens the certificate and its key; undefined if none of the options is given. `ATTESTRY_PASSPHRASE` is not tried: it
 * belongs to another key, and a card locks itself after a few wrong PINs.
 * @throws USAGE, USAGE_FILE, USAGE_PASSPHRASE, NOT_FOUND, UNAVAILABLE_KEYS
 */
export async function loadPdfCertificate(options: PdfCertificateOptions): Promise<PdfCertificate | undefined> {
  const { pdfCertificate: path, pdfKey: key, pdfPassphraseFile, pdfCrl = [], pdfTsa } = options;
  if ((path ?? key ?? pdfPassphraseFile ?? pdfCrl[0] ?? pdfTsa) === undefined) return undefined;
  if (path === undefined || key === undefined)
    throw new AttestryError("USAGE", "A PDF signature needs both --pdf-certificate and --pdf-key.");
  for (const file of [path, key]) if (typeof file === "string") checkNotPkcs12(file);
  for (const file of pdfCrl) readBytes(file); // a mistyped name is reported at once
  return {
    certificates: parseOptionValue(`--pdf-certificate ${path}`, () => readCertificates(path)),
    lists: pdfCrl.map((file) => async () => readBytes(file)),
    authority: pdfTsa === undefined ? undefined : readTimeStampAuthority(pdfTsa, "--pdf-tsa"),
    key:
      typeof key === "string" ? await loadPdfKey(key, pdfPassphraseFile).catch(rethrowAsUsageError("--pdf-key")) : key,
  };
}

async function loadPdfKey(address: string, passphraseFile: string | undefined): Promise<Signer> {
  async function promptForPassphrase(): Promise<string> {
    if (process.stdin.isTTY) return promptPassphrase("Passphrase or PIN of the key for PDF signatures: ");
    throw new AttestryError("USAGE_PASSPHRASE", "--pdf-key needs its passphrase or PIN: give --pdf-passphrase-file.");
  }
  return (await importKeysModule()).openSigner(address, {
    passphrase: passphraseFile && readNewPassphrase(passphraseFile),
    ask: promptForPassphrase,
  });
}

function checkNotPkcs12(file: string): void {
  if (!/\.(p12|pfx)$/i.test(file)) return;
  throw new AttestryError(
    "USAGE",
    `${file} is PKCS #12. Unpack it for --pdf-certificate and --pdf-key: ` +
      "openssl pkcs12 -in FILE -nokeys -out agency.pem; openssl pkcs12 -in FILE -nocerts -out agency.key",
  );
}
