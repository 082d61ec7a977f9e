/**
 * The log entry that records an application before its step is sent to the ledger. It fixes the time as of which the
 * step is decided.
 */
import { encodeHex, parseStatement, sha256 } from "@attestry/core";
import { type Hash, parseStep, recordSubject } from "@attestry/core/register";
import type { NotaryIssuer } from "../../access/notary-issuer.ts";
import { findNewest } from "../../log/search.ts";
import type { Notary } from "../../notary/notary.ts";

/** The content type of those statements. */
export const appliedContentType = "application/vnd.attestry.register-application+cbor";

/** All methods take steps from `encodeStep`. */
export interface AppliedSteps {
  /** When the log last recorded it: seconds of Unix time. */
  find(step: Uint8Array): Promise<number | undefined>;
  /** Records it in the log now. @throws as `NotaryIssuer.register` */
  add(step: Uint8Array): Promise<number>;
  forget(step: Uint8Array): void;
}

export function createAppliedSteps({
  issuer,
  notary,
  isShared,
}: {
  readonly issuer: NotaryIssuer;
  readonly notary: Pick<Notary, "find">;
  /** Other notaries may apply for the same step again, so only the log knows the last time. */
  readonly isShared: boolean;
}): AppliedSteps {
  const known = new Map<Hash, number>();
  const hashOf = (step: Uint8Array): Hash => encodeHex(sha256(step));
  return {
    async find(step) {
      const time =
        (isShared ? undefined : known.get(hashOf(step))) ??
        (await findNewest(notary, { digest: sha256(step), subject: subjectOf(step), issuer: issuer.name }))?.statement
          .issuedAt;
      if (time !== undefined) known.set(hashOf(step), time);
      return time;
    },
    async add(step) {
      const statement = await issuer.sign(step, { contentType: appliedContentType, subject: subjectOf(step) });
      await issuer.submit(statement);
      const issuedAt = parseStatement(statement).issuedAt as number; // the notary states a time
      known.set(hashOf(step), issuedAt);
      return issuedAt;
    },
    forget: (step) => void known.delete(hashOf(step)),
  };
}

function subjectOf(step: Uint8Array): string {
  const { register, record } = parseStep(step);
  return recordSubject(register, record);
}
