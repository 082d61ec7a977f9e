/** The library's `seal`. */
import { AttestryError, checkSealable, encodeHex, openSealedPdf, sealPdf, sha256, tidyText } from "@attestry/core";
import type { IssuerConnection } from "../notarize/issuer-connection.ts";
import { createPdfAdditions, type PdfAdditions } from "../notarize/pdf-additions.ts";
import type { FileClaims } from "../notarize/register-file.ts";
import { checkPdf, sealedPathOf, sealFile } from "../notarize/seal-file.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { checkText } from "../settings/cli-settings.ts";
import { loadPdfCertificate } from "../settings/pdf-certificate.ts";
import {
  checkNoFileOptions,
  checkOptions,
  checkPathOrBytes,
  omitUndefined,
  requireKey,
  signingOptionKinds,
} from "./arguments.ts";
import { chooseKey, connectWithKey, registerDigest, toNotarizedBytes } from "./registrar.ts";
import { fetchLogOrigins } from "./server-status.ts";
import type { Sealed, SealedBytes, SealOptions } from "./types.ts";

const contentType = "application/pdf";

export async function seal(file: string | Uint8Array, options: SealOptions): Promise<Sealed | SealedBytes> {
  const key = chooseKey(options);
  checkArguments(file, options);
  const [subject, issuer] = [options.subject, options.issuer].map((text) => text && tidyText(text));
  checkText("--subject", subject);
  checkText("--issuer", issuer);
  const additions = await createPdfAdditions(await loadPdfCertificate(options), options);
  if (typeof file !== "string") return sealBytes(file, additions, { ...options, subject });

  let connection: Promise<IssuerConnection> | undefined;
  const sealOptions = {
    server: chooseServer(options),
    connect: key && (() => (connection ??= connectWithKey(key, { subject }, options))),
    register: (digest: Uint8Array, claims: FileClaims) => registerDigest(digest, claims, options),
    fetchLogOrigins: () => fetchLogOrigins(options),
    subject,
    isIssuerExplicit: key !== undefined,
    force: options.force,
    revive: options.revive,
    addPage: options.addPage,
    additions,
  };
  const { status, out, digest, index, hasAddress } = await sealFile(
    file,
    options.out ?? sealedPathOf(file),
    sealOptions,
  );
  return { status, out, hash: encodeHex(digest), ...omitUndefined({ index, hasAddress }) };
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
  const digest = sha256(pdf);
  const { revive, addPage } = options;
  const claims = omitUndefined({ subject, contentType, revive, addPage, original: added && sha256(original) });
  const result = toNotarizedBytes(digest, await registerDigest(digest, claims, options));
  return { ...result, pdf: sealPdf(pdf, result.proof), ...omitUndefined({ hasAddress: added?.hasAddress }) };
}

/** @throws USAGE */
function checkArguments(file: unknown, options: SealOptions): void {
  checkPathOrBytes(file, "The file");
  checkOptions(options, {
    ...signingOptionKinds,
    revive: "boolean",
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
