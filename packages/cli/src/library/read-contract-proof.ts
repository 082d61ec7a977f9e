/** The library's `readContractProof`: the arguments of `AttestryFiles` in packages/ledger/contracts/library. */
import {
  AttestryError,
  type EvmAnchor,
  encodeHex,
  encodeUtf8,
  equalBytes,
  leafHash,
  type ProofFile,
  parseEvmAnchor,
  parseProofFile,
  type Receipt,
  rootFromInclusion,
  sha256,
} from "@attestry/core";
import { hasCode } from "@attestry/core/internal/fallback";
import { loadProof } from "../notarize/read-earlier-file.ts";
import { checkOptions, checkPathOrBytes } from "./arguments.ts";
import type { ContractProof, ContractProofOptions, Hex } from "./types.ts";

const toHex = (bytes: Uint8Array): Hex => `0x${encodeHex(bytes)}`;

export function readContractProof(input: string | Uint8Array, options: ContractProofOptions): ContractProof {
  checkPathOrBytes(input, "The proof");
  checkOptions(options, { chainId: "number", anchors: "string", revocation: "boolean" });
  const proof = loadProof(input);
  const { statement, receipts } = options.revocation ? findRevocation(proof) : proof;
  const isWanted = ({ chainId, contract }: EvmAnchor): boolean =>
    chainId === (options.chainId ?? chainId) && toHex(contract) === (options.anchors?.toLowerCase() ?? toHex(contract));
  for (const receipt of receipts) {
    const anchor = listEvmAnchors(receipt).find(isWanted);
    if (anchor === undefined) continue;
    const { index, size, path } = receipt;
    if (
      size !== anchor.size ||
      !equalBytes(rootFromInclusion({ leafHash: leafHash(statement.entry), index, size, path }), anchor.rootHash)
    )
      throw new AttestryError("VERIFY_INCLUSION", "The proof's entry is not under the root that its anchor names.");
    return {
      chainId: anchor.chainId,
      anchors: toHex(anchor.contract),
      originHash: toHex(sha256(encodeUtf8(anchor.origin))),
      fileHash: toHex(statement.digest),
      signer: toHex(statement.key.thumbprint),
      proof: { entry: toHex(statement.entry), index: BigInt(index), size: BigInt(size), path: path.map(toHex) },
    };
  }
  const place = options.chainId === undefined && options.anchors === undefined ? "an Ethereum chain" : "that chain";
  throw new AttestryError(
    "NOT_FOUND",
    `The ${options.revocation ? "revocation" : "proof"} has no anchor on ${place}. Wait until attestry anchors lists a final one, and run attestry proof refresh.`,
  );
}

/** Anybody may log a revocation, so only that of the file's own signer is taken. @throws NOT_FOUND */
function findRevocation(proof: ProofFile): ProofFile {
  const { digest, key } = proof.statement;
  const revocation = [proof, ...proof.later.map((bytes) => parseProofFile(bytes))].find(
    ({ statement }) =>
      statement.relation?.kind === "revokes" &&
      equalBytes(statement.digest, digest) &&
      equalBytes(statement.key.thumbprint, key.thumbprint),
  );
  if (revocation !== undefined) return revocation;
  throw new AttestryError(
    "NOT_FOUND",
    "The proof has no revocation by its signer. If there is one, attestry proof refresh adds it.",
  );
}

/** Leaves out the anchors of other kinds of ledger. */
function listEvmAnchors({ evidence: { anchors = [] } }: Receipt): EvmAnchor[] {
  return anchors.flatMap((bytes) => {
    try {
      return [parseEvmAnchor(bytes)];
    } catch (error) {
      if (hasCode("MALFORMED_ANCHOR")(error)) return [];
      throw error;
    }
  });
}
