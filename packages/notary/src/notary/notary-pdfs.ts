/** The notary's PDFs under the agency's letterhead: certificates of entries, and the registers' documents. */
import type { Trust } from "@attestry/core";
import type { ProvedEntries } from "../log/proved-entries.ts";
import type { MapRootsOptions } from "../log/status/map-roots.ts";
import { createPrinter } from "../pdf/printer.ts";
import type { Notary, NotaryOptions } from "./notary.ts";

export interface NotaryPdfDeps {
  readonly prover: Pick<Notary, "proofFile">;
  readonly entries: Pick<ProvedEntries, "read">;
  readonly listIssuers: MapRootsOptions["listIssuers"];
  readonly getTrust: () => Promise<Trust>;
  /** A copy can become a rehearsal while it runs, and cease to be one. */
  readonly getAgency: () => Notary["agency"];
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

/** @param resources gets whatever must be closed */
export function createNotaryPdfs(
  { prover, entries, listIssuers, getTrust, getAgency, now }: NotaryPdfDeps,
  { timeZone, signPdf = async (pdf) => pdf }: NotaryOptions,
  resources: AsyncDisposableStack,
): Pick<Notary, "timeZone" | "signPdf" | "certificate" | "extract" | "printPaper"> {
  const printer = resources.adopt(createPrinter(), (resource) => resource.close());
  return {
    timeZone,
    signPdf,
    printPaper: (paper) => printer.print(paper),
    async certificate(index, request, anonymousNetwork) {
      const [proof, { registeredAt }] = await Promise.all([prover.proofFile(index), entries.read(index)]);
      const revokedIssuers = (await listIssuers()).flatMap(({ id, revoked }) =>
        revoked ? { thumbprint: id, revokedAt: new Date(revoked.at * 1000).toISOString(), reason: revoked.reason } : [],
      );
      const certificateData = { proof, revokedIssuers, registeredAt, trust: await getTrust(), now: now() };
      return printer.print({ ...request, ...certificateData, agency: getAgency(), timeZone }, anonymousNetwork);
    },
    extract: (request) =>
      printer
        .print({ ...request, agency: getAgency(), timeZone })
        .then((pdf) => ("isSpecimen" in request ? pdf : signPdf(pdf))),
  };
}
