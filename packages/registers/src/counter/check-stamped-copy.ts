/** Checks that a file is this office's own stamped copy, and reads its recording from what the notary signed. */
import { type CheckName, openSealedPdf, parseProofFile, sha256, type Trust, verify } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { listSeals } from "@attestry/core/internal/proofs";
import type { NotaryState } from "@attestry/notary/internal/map";
import { counterRefusalError } from "./record-instrument.ts";
import { findStampFacts, type StampFacts } from "./stamp-facts.ts";

export interface StampedCopy extends StampFacts {
  /** The pages as they were recorded, without their stamps. */
  readonly scan: Uint8Array;
  /** The notary's statement about the copy. */
  readonly statement: Uint8Array;
}

/**
 * The witnesses' check is not required, because a witness is least likely to have seen the very entries that were lost.
 */
const requiredChecks: readonly CheckName[] = ["content", "signature", "inclusion", "receipt", "checkpoint", "log"];

const refusalMessages = {
  copy_unsealed: "This file has no proof in it. Use the stamped PDF that the agency handed out, not a scan or a print.",
  copy_changed: "This file was changed after it was stamped. Ask for the PDF as the agency handed it out.",
  copy_foreign: "This agency's recording desk did not stamp this file, so it proves no number here.",
  copy_undated:
    "This file does not prove its time of recording. It is a certified or void copy, or its statement has no such time.",
} as const;

function refuse(fault: keyof typeof refusalMessages): never {
  throw counterRefusalError(refusalMessages[fault], fault);
}

/** What the file claims. Nothing is verified. */
export function peekStampFacts(file: Uint8Array): StampFacts | undefined {
  const sealed = openSealedPdf(file);
  const statement = sealed && ifValid(() => parseProofFile(sealed.proof).statement);
  return statement && findStampFacts(sealed.original, statement);
}

/**
 * @param trust has this log and its predecessors
 * @throws MALFORMED_REQUEST
 */
export async function checkStampedCopy(
  file: Uint8Array,
  register: string,
  trust: Trust,
  notaryState: Pick<NotaryState, "isNotaryKey">,
): Promise<StampedCopy> {
  const { original, proof } =
    openSealedPdf(file) ?? refuse(listSeals(file, "any")?.length === 0 ? "copy_unsealed" : "copy_changed");
  const { verdict, checks } = await verify({ proof, digest: sha256(original), trust });
  if (verdict === "altered" || verdict === "invalid") refuse("copy_changed");
  const { statement } = parseProofFile(proof);
  const hasPassed = (name: CheckName): boolean => checks.find((check) => check.name === name)?.status === "pass";
  if (!requiredChecks.every(hasPassed) || !notaryState.isNotaryKey(statement.key.thumbprint)) refuse("copy_foreign");
  const facts = findStampFacts(original, statement) ?? refuse("copy_undated");
  if (facts.register !== register) refuse("copy_foreign");
  return { ...facts, scan: original.subarray(0, facts.scanLength), statement: statement.entry };
}
