/** The options of `attestry verify`, and which of them fit which paths. */
import { existsSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { excludeFlag } from "../files/exclude.ts";
import { findProofInFolder, withExportedFallback } from "../files/read-proof.ts";
import { type FoundFile, standardInput } from "../files/walk-files.ts";
import type { ProofLocation } from "../library/verify-hashed-file.ts";
import { proofPathFor } from "../notarize/sign-file.ts";
import { type OptionsOf, repeated } from "../option-table.ts";

export const verifyFlags = {
  "--genuine": "ask only whether the file is unchanged, even if it was revoked or has expired",
  "--in-force": "also fail a file that was only stored and, with --offline, one without a recent status proof",
  "--proof <file>": "the proof file; for several files, the folder with their proofs",
  "--revision <file>": "if something was added to a PDF, save its registered revision there",
  "--original <file>": "for a redacted file: check that nothing else differs from this original; needs ffmpeg",
  "--nonce <text>": "for a credential: the nonce that you asked its holder to sign",
  "--audience <name>": "for a credential: the name that you asked its holder to sign as the audience",
  "--manifest": "fail unless a signed list (attestry notarize --manifest) covers every file",
  ...excludeFlag,
  "--server <url>":
    "the server to ask (default: $ATTESTRY_SERVER, the one in the trust file or the data folder, or http://127.0.0.1:8080)",
  "--offline": "use no network, and skip today's status",
  "--timeout <seconds>": { help: "how long to wait for each answer from the server", defaultValue: "30" },
  "--trust <file>": "trust file: the logs, witnesses and issuers that you trust",
  "--policy <file>": "C2SP policy file: its witnesses and quorum replace the trust file's",
  "--ledger <url>": repeated(
    "ask this JSON-RPC node about EVM anchors, and whether an extract is current; may be repeated",
  ),
  "--key <file>": "for a document of a closed record: ask as the party or official who has this private key",
  "--token-file <file>": "for a document of a closed record: ask with this registrar's or auditor's token",
  "--data <dir>": "folder with the pinned keys of known logs (default: $ATTESTRY_DATA or ~/.attestry)",
  "--verbose": "also print each file's hash, its log entry and every check",
  "--json": "print one JSON object per file, each on its own line",
};

export type VerifyOptions = OptionsOf<typeof verifyFlags> & {
  /** Set if `server` was not named, but comes from the data folder, as `publicUrl` does. */
  readonly isFolderServer: boolean;
  readonly publicUrl?: string;
};

/** @throws USAGE */
export function checkVerifyOptions(paths: readonly string[], options: VerifyOptions): void {
  if (options.offline && (options.server ?? options.ledger) !== undefined)
    throw new AttestryError("USAGE", "--offline uses no network, so it excludes --server and --ledger.");
  if (options.genuine && options.inForce) throw new AttestryError("USAGE", "--genuine excludes --in-force.");
  if (paths.includes(standardInput) && paths.length > 1)
    throw new AttestryError("USAGE", 'Standard input ("-") cannot be combined with other paths.');
  for (const name of ["revision", "original"] as const)
    if (options[name] !== undefined && (!isOneFile(paths) || paths[0] === standardInput))
      throw new AttestryError("USAGE", `--${name} accepts one file.`);
  if ((options.nonce ?? options.audience) !== undefined && !isOneFile(paths))
    throw new AttestryError("USAGE", "--nonce and --audience accept one file, a credential.");
  if (options.manifest && paths[0] === standardInput)
    throw new AttestryError("USAGE", "--manifest accepts folders, emails and ZIP archives.");
}

/** Says where a file's proof should be. The file is undefined for standard input. */
export type ProofLocator = (file: FoundFile | undefined) => ProofLocation | undefined;

/** @throws USAGE when one proof is named for several files */
export function createProofLocator(paths: readonly string[], proofOption: string | undefined): ProofLocator {
  if (proofOption === undefined || isKind(proofOption, "folder"))
    return (file) =>
      file && {
        path: withExportedFallback(findProofInFolder(proofOption, file, proofPathFor(file))),
        isRequired: false,
        folder: proofOption,
      };
  if (paths.length > 1 || isKind(paths[0], "folder")) {
    if (!existsSync(proofOption))
      throw new AttestryError("USAGE", `--proof: there is no folder ${resolve(proofOption)}.`);
    throw new AttestryError(
      "USAGE",
      "--proof names a single file's proof. For several files, name the folder with their proofs.",
    );
  }
  return () => ({ path: proofOption, isRequired: true });
}

export function isKind(path: string | undefined, kind: "file" | "folder"): boolean {
  const stats = statSync(path ?? "", { throwIfNoEntry: false });
  return (kind === "file" ? stats?.isFile() : stats?.isDirectory()) ?? false;
}

export function isOneFile(paths: readonly string[]): boolean {
  return paths.length === 1 && (paths[0] === standardInput || isKind(paths[0], "file"));
}
