/** The checks of what only the notary's own process knows: the certificates that it uses, its clock, its backups' disk. */
import { isAttestryError } from "@attestry/core";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { LedgerConfig } from "@attestry/notary/internal/anchoring";
import type { Notary } from "@attestry/notary/internal/notary";
import { findLostEntries } from "@attestry/notary/internal/routes";
import type { LocationAnswer } from "../backup/writer/process.ts";
import type { PdfSigning } from "../pdf-signing.ts";
import { checkTls, type TlsSubject } from "./check-tls.ts";
import { checkExpiry, earliestExpiryOf, expiryOf } from "./expiry.ts";
import type { Checks } from "./finding.ts";
import { checkSpace } from "./folder-checks.ts";

export interface MissingFile {
  readonly path: string;
  readonly problem: string;
}

export interface ProcessSubject extends TlsSubject {
  readonly notary: Pick<Notary, "restrictedMode" | "isolation" | "missingHead" | "gaps" | "unconfirmedSeconds">;
  /** Why the last renewal of its TLS certificate was refused. */
  readonly renewalProblem: string | undefined;
  readonly pdfSigning: Pick<PdfSigning, "expiresAt" | "check"> | undefined;
  readonly pdfProblem: string | undefined;
  readonly missingFiles: readonly MissingFile[];
  readonly ledgers: readonly Pick<LedgerConfig, "name" | "roots">[];
  /** What the last heartbeat found there. */
  readonly backupLocation: LocationAnswer | undefined;
  readonly lostSecurityLines: number;
}

export const processChecks: Checks<ProcessSubject> = {
  tls: checkTls,

  "tls-renewal": ({ renewalProblem: problem }) =>
    problem === undefined ? [] : { code: "tls-renewal-refused", problem },

  "client-ca": ({ tls, now }) =>
    tls?.clientCa === undefined ? [] : checkExpiry("client-ca", earliestExpiryOf(tls.clientCa), now),

  files: ({ missingFiles }) =>
    missingFiles.map(({ path, problem }) => ({ code: "file-missing", about: path, problem })),

  async pdf({ pdfSigning, pdfProblem, now }) {
    if (pdfProblem !== undefined) return { code: "pdf-missing", problem: pdfProblem };
    if (pdfSigning === undefined) return [];
    try {
      if (pdfSigning.expiresAt > now) await pdfSigning.check();
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      return { code: "pdf-unusable", problem: error.message };
    }
    return checkExpiry("pdf", pdfSigning.expiresAt, now);
  },

  authorities: ({ ledgers, now }) =>
    ledgers.flatMap(({ name, roots = [] }) =>
      roots.length === 0
        ? []
        : { ...checkExpiry("stamp-root", Math.max(...roots.map(expiryOf)), now), about: name.replace(/^tsa /, "") },
    ),

  "backup-disk": ({ backupLocation: { disks = [], failure } = {} }) => [
    ...disks.map((disk) => checkSpace(disk.path, disk)),
    ...(failure === undefined ? [] : [{ code: "backup-unreachable", problem: failure } as const]),
  ],

  takeover({ notary }) {
    const code = notary.isolation.getCode();
    return code === undefined ? [] : { code: `takeover-${code}` };
  },

  date({ notary }) {
    const count = Math.round(notary.unconfirmedSeconds() / secondsPerDay);
    return count > 0 ? { code: "date-unconfirmed", count } : [];
  },

  restrictedMode({ notary }) {
    const restrictedMode = notary.restrictedMode.current();
    if (restrictedMode !== undefined) return { code: "notary-closed", problem: restrictedMode.error.message };
    const lostEntries = findLostEntries(notary);
    return lostEntries === undefined ? [] : { code: `lost-entries-${lostEntries}` };
  },

  security: ({ lostSecurityLines: count }) =>
    count === 0 ? { code: "security-log-whole" } : { code: "security-log-lost", count },
};
