/**
 * The log entry that records an application before its step is sent to the ledger. It fixes the time as of which the
 * step is decided.
 */
import { encodeHex, parseStatement, sha256 } from "@attestry/core";
import { closedSubject, type Hash, recordSubject, type Step } from "@attestry/core/register";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { findNewestEntry } from "@attestry/notary/internal/log";
import type { Notary } from "@attestry/notary/internal/notary";

/** The content type of the entries that record applications. */
export const appliedContentType = "application/vnd.attestry.register-application+cbor";

export interface EncodedStep {
  readonly step: Step;
  /** From `encodeStep`. */
  readonly bytes: Uint8Array;
}

export interface AdmissionLog {
  /** When the log last recorded an application for this step: seconds of Unix time. */
  findTime(step: EncodedStep): Promise<number | undefined>;
  /** Records an application for this step in the log now. @throws as `NotaryIssuer.register` */
  add(step: EncodedStep, subject: string): Promise<number>;
  evict(step: EncodedStep): void;
}

export interface AdmissionLogDeps {
  readonly issuer: NotaryIssuer;
  readonly notary: Pick<Notary, "find">;
  /**
   * Whether other notaries share the registers. They may apply for a step again, so the time is then always read from
   * the log.
   */
  readonly isShared: boolean;
}

export function createAdmissionLog({ issuer, notary, isShared }: AdmissionLogDeps): AdmissionLog {
  const timeCache = new Map<Hash, number>();
  const hashOf = ({ bytes }: EncodedStep): Hash => encodeHex(sha256(bytes));

  async function findLoggedTime({ step, bytes }: EncodedStep): Promise<number | undefined> {
    for (const subject of [closedSubject, recordSubject(step.register, step.record)]) {
      const entry = await findNewestEntry(notary, { digest: sha256(bytes), subject, issuer: issuer.name });
      if (entry !== undefined) return entry.statement.issuedAt;
    }
    return undefined;
  }

  return {
    async findTime(step) {
      const time = (isShared ? undefined : timeCache.get(hashOf(step))) ?? (await findLoggedTime(step));
      if (time !== undefined) timeCache.set(hashOf(step), time);
      return time;
    },
    async add(step, subject) {
      const statement = await issuer.sign(step.bytes, { contentType: appliedContentType, subject });
      await issuer.submit(statement);
      const issuedAt = parseStatement(statement).issuedAt as number; // the notary's statements always have a time
      timeCache.set(hashOf(step), issuedAt);
      return issuedAt;
    },
    evict: (step) => void timeCache.delete(hashOf(step)),
  };
}
