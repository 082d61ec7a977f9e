/** `attestry proof export` and `check`: proofs in the format of other transparency logs, C2SP tlog-proof. */
import { existsSync } from "node:fs";
import {
  AttestryError,
  encodeHex,
  encodeUtf8,
  equalBytes,
  isAttestryError,
  leafHash,
  parseProofFile,
} from "@attestry/core";
import { checkTlogProof, encodeTlogProof, parseTlogProof, type TlogProof, toTlogProof } from "@attestry/core/tlog";
import type { ExitCode } from "../command.ts";
import { parseProofAt, readProofBytes, resolveProofPath } from "../files/read-proof.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { parseOptionValue, readBytes, readText } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { readPolicy } from "../trust/read-trust.ts";

export interface ProofExportOptions {
  readonly out?: string;
  readonly entry?: string;
  readonly force?: boolean;
}

export interface ProofCheckOptions {
  readonly policy: string;
  readonly entry?: string;
}

export function encodeAsTlogProof(proofFile: Uint8Array): Uint8Array {
  return encodeUtf8(encodeTlogProof(toTlogProof(proofFile)));
}

export function exportProof(inputPath: string, options: ProofExportOptions, output: Output): ExitCode {
  const path = resolveProofPath(inputPath);
  const bytes = readProofBytes(path);
  const { entry } = parseProofAt(path, bytes).statement;
  const { out = `${path.replace(/\.(tlog-)?proof$/, "")}.tlog-proof` } = options;
  const files = new Map([[out, encodeAsTlogProof(bytes)]]);
  if (options.entry === out) throw new AttestryError("USAGE", "--entry and --out name the same file.");
  if (options.entry !== undefined) files.set(options.entry, entry);
  for (const [name, content] of files)
    if (!options.force && existsSync(name) && !equalBytes(readBytes(name), content))
      throw new AttestryError("CONFLICT_EXISTS", `${name} exists. Name another file, or replace it with --force.`);
  for (const [name, content] of files) writeFileAtomic(name, content);
  const hash = encodeHex(leafHash(entry));
  output.printJson({ proof: path, out, entry: options.entry, leafHash: hash });
  output.line(sanitize(`✓ ${path} → ${[...files.keys()].join(", ")} (leaf hash ${hash})`));
  return 0;
}

export async function checkProof(path: string, options: ProofCheckOptions, output: Output): Promise<ExitCode> {
  const policy = await readPolicy(options.policy);
  const proof = parseOptionValue(path, () => parseTlogProof(readText(path)));
  const leaf = leafHash(options.entry === undefined ? readEmbeddedEntry(path, proof) : readBytes(options.entry));
  const { origin, size, witnesses } = await checkTlogProof(proof, leaf, policy);
  output.printJson({ proof: path, origin, index: proof.index, treeSize: size, leafHash: encodeHex(leaf), witnesses });
  const subject = options.entry ?? "The statement in the proof";
  output.line(
    sanitize(
      `✓ ${subject} is entry ${proof.index} of the log ${origin}, cosigned by ${witnesses.join(", ") || "no one"}.`,
    ),
  );
  if (options.entry === undefined)
    output.line("This says nothing about a file or its signer. For that, use attestry verify.");
  return 0;
}

function readEmbeddedEntry(path: string, { extra = new Uint8Array() }: TlogProof): Uint8Array {
  try {
    return parseProofFile(extra).statement.entry;
  } catch (cause) {
    if (!isAttestryError(cause)) throw cause;
    throw new AttestryError(
      "USAGE",
      `${path} contains no statement. Name the file with the log's entry: --entry FILE`,
      {
        cause,
      },
    );
  }
}
