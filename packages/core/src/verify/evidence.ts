/** Hardware evidence of a recording: which code had the signing key, and where it ran. */
import type { PublicKey } from "../crypto/index.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import type { Appraisal } from "../evidence/appraisal.ts";
import { evidenceData, isEvidenceData, parseEvidenceBundle } from "../evidence/bundle.ts";
import { type Recording, startOf } from "../recording/recording.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import type { Trust } from "../trust.ts";
import type { Check, TimeBound } from "./report.ts";
import { signedInside } from "./signed-inside.ts";
import { type Finding, step } from "./step.ts";
import { missing } from "./tree.ts";

const notExcluded = "A physical attack on the machine is not excluded.";

/**
 * Checks a recording's hardware evidence. If the trust file has no `evidence`, missing or expired evidence does not
 * affect the verdict, and `facts.wanted` is 0.
 * @param at the proven time
 * @param key the key that signed the statement
 */
export async function examineEvidence(
  { recording, evidence: { hardware } }: ProofFile,
  trust: Trust,
  at: TimeBound | undefined,
  key: PublicKey | undefined,
): Promise<Check[]> {
  const wanted = trust.evidence?.length ?? 0;
  const examine = async (): Promise<Finding> => {
    if (recording === undefined) return missing("The proof lacks the recording's start, which names its evidence.");
    if (startOf(recording).evidence === "none") {
      if (wanted === 0) return missing("The recording has no hardware evidence.");
      throw new AttestryError("VERIFY_EVIDENCE_NONE");
    }
    if (hardware === undefined) return missing("The proof lacks the hardware evidence that the recording names.");
    if (at === undefined || key === undefined)
      return missing(
        "Hardware evidence is checked as of the proven time and for the issuer's key; one of them is missing.",
      );
    return await appraiseFor(recording, hardware, trust, at, key).catch((error) => {
      if (!isAttestryError(error)) throw error;
      const isExpired = error.code === "VERIFY_EVIDENCE_TIME" && wanted === 0;
      // Browsers check RSA signatures in secure contexts only.
      if (isExpired || error.data["reason"] === "unsupported_algorithm") return missing(error.message);
      throw error;
    });
  };
  const check = await step("evidence", "the hardware manufacturer", examine);
  return [check.status === "unknown" ? { ...check, facts: { ...check.facts, wanted } } : check];
}

async function appraiseFor(
  recording: Recording,
  hardware: Uint8Array,
  { evidence: trusted = [] }: Trust,
  { time }: TimeBound,
  key: PublicKey,
): Promise<Finding> {
  const { appraise } = await import("../evidence/appraise.ts"); // most recordings have none
  const { acceptCode } = await import("../evidence/policy.ts");
  const appraisal = await appraise(parseEvidenceBundle(hardware), trusted, time);
  const fresh = startOf(recording).after?.rootHash;
  if (!isEvidenceData(appraisal.reportData, evidenceData(key, fresh))) throw new AttestryError("VERIFY_EVIDENCE_KEY");
  const facts = factsOf(appraisal, acceptCode(appraisal, trusted)?.name);
  const detail = [
    signedInside(facts),
    ...(facts["name"] === undefined ? [] : [`Its measurement is ${appraisal.code}.`]),
    ...(appraisal.advisories?.length ? [`Advisories: ${appraisal.advisories.join(", ")}.`] : []),
    ...(appraisal.saidBy === undefined ? [] : [`Checked by ${appraisal.saidBy}.`]),
    ...(fresh === undefined ? ["The evidence quotes no checkpoint, so its age is unknown."] : []),
  ].join(" ");
  if (appraisal.missing.length > 0) return { ...missing(`${detail} Missing: ${appraisal.missing.join(", ")}.`), facts };
  if (facts["name"] === undefined) return { ...missing(`${detail} The trust file does not name that code.`), facts };
  return { detail: `${detail} ${notExcluded}`, trust: "the trust file, and the hardware manufacturer", facts };
}

type Facts = NonNullable<Check["facts"]>;

function factsOf({ platform, code, level, firmware }: Appraisal, name: string | undefined): Facts {
  return {
    platform,
    code,
    ...(name !== undefined && { name }),
    ...(level !== undefined && { level }),
    ...(firmware !== undefined && { firmware: firmware.join(".") }),
  };
}
