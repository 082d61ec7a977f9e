/** The library's `seal`. */
import { AttestryError, checkSealable, encodeHex, openSealedPdf, sealPdf, sha256, tidyText } from "@attestry/core";
import { connectIssuer } from "../notarize/connect-issuer.ts";
import type { IssuerConnection } from "../notarize/notarize-files.ts";
import { createPdfAdditions, type PdfAdditions } from "../notarize/pdf-additions.ts";
import { checkPdf, sealedPathOf, sealFile } from "../notarize/seal-file.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { checkText, dataFolder } from "../settings/cli-settings.ts";
import { resolveIdentity } from "../settings/identity.ts";
import { loadPdfCertificate } from "../settings/pdf-certificate.ts";
import {
  checkNoFileOptions,
  checkOptions,
  checkPathOrBytes,
  omitUndefined,
  requireKey,
  signingOptionKinds,
} from "./arguments.ts";
import { fetchLogOrigins } from "./log-origins.ts";
import { chooseKey, registerDigest } from "./registrar.ts";
import type { OtherContent, Sealed, SealedBytes, SealOptions } from "./types.ts";

const contentType = "application/pdf";

export async function seal(file: string | Uint8Array, options: SealOptions): Promise<Sealed | SealedBytes> {
  const key = chooseKey(options);
  checkArguments(file, options);
  const [subject, issuer] = [options.subject, options.issuer].map((text) => text && tidyText(text));
  checkText("--subject", subject);
  checkText("--issuer", issuer);
  const additions = await createPdfAdditions(await loadPdfCertificate(options), options);
  if (typeof file !== "string") return sealBytes(file, additions, { ...options, subject });
  const target = { server: chooseServer(options), data: dataFolder(options.data) };
  let connection: Promise<IssuerConnection> | undefined;
  const connect =
    key &&
    (() =>
      (connection ??= connectIssuer(target, { subject }, undefined, (notary) =>
        resolveIdentity(key, { issuer, chain: options.chain }, notary),
      )));
  let otherContent: OtherContent | undefined;
  async function register(digest: Uint8Array, finalSubject: string | undefined): Promise<Uint8Array> {
    const result = await registerDigest(digest, { subject: finalSubject, contentType }, options);
    otherContent = result.otherContent;
    return result.proof;
  }
  const sealOptions = {
    connect,
    register,
    fetchLogOrigins: () => fetchLogOrigins(options),
    subject,
    isIssuerExplicit: key !== undefined,
    force: options.force,
    additions,
  };
  const { status, out, digest, index, hasAddress } = await sealFile(
    file,
    options.out ?? sealedPathOf(file),
    sealOptions,
  );
  return { status, out, hash: encodeHex(digest), ...omitUndefined({ index, hasAddress, otherContent }) };
}

async function sealBytes(
  original: Uint8Array,
  additions: PdfAdditions | undefined,
  options: SealOptions,
): Promise<SealedBytes> {
  if (openSealedPdf(original) !== undefined)
    throw new AttestryError("CONFLICT_EXISTS", "This PDF is sealed already. Seal its original.");
  await checkPdf(original);
  const added = await additions?.applyTo(original, options.subject);
  const { pdf, subject } = added ?? { pdf: original, subject: options.subject };
  checkSealable(pdf);
  const result = await registerDigest(sha256(pdf), { subject, contentType }, options);
  return { ...result, pdf: sealPdf(pdf, result.proof), ...omitUndefined({ hasAddress: added?.hasAddress }) };
}

/** @throws USAGE */
function checkArguments(file: unknown, options: SealOptions): void {
  checkPathOrBytes(file, "The file");
  checkOptions(options, {
    ...signingOptionKinds,
    token: "string",
    printAddress: "string",
    pdfCertificate: "string",
    pdfKey: "object",
    pdfCrl: "string[]",
    pdfTsa: "string",
  });
  if (options.pdfKey !== undefined) requireKey({ key: options.pdfKey });
  if (typeof file !== "string") checkNoFileOptions(options);
}
