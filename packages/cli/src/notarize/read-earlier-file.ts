/** Reads the proof that is to be revoked or replaced, and what the files beside it show about its other forms. */
import { readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import {
  AttestryError,
  equalBytes,
  isAttestryError,
  openSealedPdf,
  type ProofFile,
  parseProofFile,
  sha256,
} from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import type { KnownRelatives } from "@attestry/core/internal/versions";
import { withFileErrors } from "../file-errors.ts";
import { fromBagProofFile } from "../files/bag-paths.ts";
import { hashFile } from "../files/hash-file.ts";
import { readPdf } from "../files/read-pdf.ts";
import { isFile, readProof, readProofBytes, resolveProofPath } from "../files/read-proof.ts";
import { quotePath } from "../terminal/output.ts";

export interface EarlierFile extends KnownRelatives {
  readonly proof: ProofFile;
}

/**
 * @param input the path of a proof or of its file, or the bytes of a proof or a sealed PDF
 * @throws USAGE_FILE, MALFORMED_*
 */
export function readEarlierFile(input: string | Uint8Array): EarlierFile {
  if (typeof input !== "string") return { proof: loadProof(input) };

  const proof = readProof(input);
  const proofPath = resolveProofPath(input);
  const filePath = fromBagProofFile(proofPath.replace(/\.proof$/, ""));
  return { proof, forms: listPdfForms(filePath, proof.statement.digest), earlierVersions: listKeptVersions(proofPath) };
}

/**
 * As `readEarlierFile`. A revocation is final, so a file that is named must be the one that the proof beside it covers.
 * @throws VERIFY_DIGEST
 */
export async function readFileToRevoke(input: string | Uint8Array): Promise<EarlierFile> {
  const earlier = readEarlierFile(input);
  if (typeof input !== "string" || !isFile(input)) return earlier;

  const { statement, recording } = earlier.proof;
  const proofPath = resolveProofPath(input);
  if (proofPath === input || recording !== undefined) return earlier;
  const { digest } = await hashFile(input);
  if ([statement.digest, ...(earlier.forms ?? [])].some((form) => equalBytes(form, digest))) return earlier;

  const message = `${input} differs from the file that ${proofPath} covers, so nothing was revoked. To revoke that file: attestry revoke ${quotePath(proofPath)} --reason WHY`;
  throw new AttestryError("VERIFY_DIGEST", message, { data: { path: input, proof: proofPath } });
}

/** @param proof a path, or the bytes of a proof file or a sealed PDF @throws USAGE_FILE, MALFORMED_* */
export function loadProof(proof: string | Uint8Array): ProofFile {
  if (typeof proof === "string") return readProof(proof);
  try {
    return parseProofFile(openSealedPdf(proof)?.proof ?? proof);
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    const message = "What was given is not a proof or a sealed PDF. Give the proof that notarize returned.";
    throw new AttestryError(cause.code, message, { data: { reason: cause.message }, cause });
  }
}

/** The contents of the proofs that were kept as FILE.proof.1, FILE.proof.2, and so on. A damaged proof names none. */
function listKeptVersions(proofPath: string): Uint8Array[] {
  const proofName = basename(proofPath).replace(/\.\d+$/, "");
  if (!proofName.endsWith(".proof")) return [];

  const folder = dirname(proofPath);
  return withFileErrors(folder, "read", () => readdirSync(folder))
    .filter((name) => name.replace(/\.\d+$/, "") === proofName && name !== proofName)
    .map((name) => readProofBytes(join(folder, name)))
    .flatMap((bytes) => ifValid(() => parseProofFile(bytes).statement.digest) ?? []);
}

/**
 * A sealed PDF may be registered with and without its proof, and its original may be too. Returns the hashes of all these
 * forms if one of them is the given hash. The original counts only if the sealed PDF begins with its bytes.
 */
function listPdfForms(path: string, digest: Uint8Array): Uint8Array[] {
  const stem = path.replace(/(\.sealed)?\.pdf$/i, "");
  const pdfs = [...new Set([path, `${stem}.pdf`, `${stem}.sealed.pdf`])]
    .filter(isFile)
    .flatMap((name) => readPdf(name) ?? []);

  const families = pdfs.map((pdf) => {
    const inner = openSealedPdf(pdf)?.original;
    if (inner === undefined) return [];
    const originals = pdfs.filter(
      (other) => equalBytes(other, inner.subarray(0, other.length)) && !openSealedPdf(other),
    );
    return [pdf, inner, ...originals].map((bytes) => sha256(bytes));
  });
  return families.filter((hashes) => hashes.some((hash) => equalBytes(hash, digest))).flat();
}
