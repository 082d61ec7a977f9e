/**
 * Issues an audit's report as a sealed PDF. It is wanted most when the data is damaged, so it takes the strongest seal
 * that can be had, and says on its first page which one that is.
 */
import { randomBytes } from "node:crypto";
import { AttestryError, encodeHex, encodeUtf8, isAttestryError, sealPdf, sha256 } from "@attestry/core";
import { listRegistersOf } from "@attestry/core/internal/audit";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { auditReportSubject } from "@attestry/core/internal/proofs";
import { type Profile, parseProfile } from "@attestry/core/internal/register";
import type { ActionLog, NotaryIssuer, Principal } from "@attestry/notary/internal/access";
import type { Notary } from "@attestry/notary/internal/notary";
import { withTranslation } from "@attestry/notary/internal/pdf";
import { type CertificateLanguage, standardCharacters } from "@attestry/notary/internal/pdf-text";
import { withTimeout } from "@attestry/platform/internal/system";
import type { Registers } from "@attestry/registers/internal/registers";
import type { Logger } from "pino";
import type { AuditReport } from "../audit-report.ts";
import { maxFindingsWithValues, showReportWithValues } from "../show-report.ts";
import { describeReport, type ReportFacts } from "./describe-report.ts";
import type { ReportSeal } from "./report-messages.ts";

export interface ReportDeps {
  readonly notary: Pick<Notary, "agency" | "timeZone" | "origin" | "printPaper" | "signPdf" | "proofFile">;
  readonly issuer: Pick<NotaryIssuer, "register" | "sign">;
  readonly actions: Pick<ActionLog, "list">;
  readonly registers: Registers | undefined;
  readonly logger: Pick<Logger, "warn">;
}

const claims = { contentType: "application/pdf", subject: auditReportSubject };
/** How long the report waits for a log that neither takes its entry nor refuses it. */
const logTimeoutMs = 20_000;

/** @throws PUSHBACK when too many papers wait to be printed */
export async function issueReport(
  deps: ReportDeps,
  report: AuditReport,
  principal: Principal,
  language: CertificateLanguage,
): Promise<Uint8Array> {
  const { notary, issuer, actions, registers, logger } = deps;
  const unlessRefused = <T>(work: Promise<T>): Promise<T | undefined> =>
    work.catch((err: unknown) => {
      if (!isAttestryError(err)) throw err;
      logger.warn({ err }, "the audit's report goes without a proof or a signature that could not be had");
      return undefined;
    });
  const shown = await showReportWithValues(report, principal, registers);
  const named = shown.named.slice(0, maxFindingsWithValues);
  const facts: Omit<ReportFacts, "seal"> = {
    agency: notary.agency,
    timeZone: notary.timeZone,
    origin: notary.origin,
    issuedAt: Math.floor(Date.now() / 1000),
    report: { ...shown, named },
    profiles: registers === undefined ? [] : await readProfiles(registers, listRegistersOf(named)),
    savedBy: principal.name,
    resultEntry: await unlessRefused(findResultEntry(actions, report)),
    reportNumber: randomBytes(16).toString("hex"),
  };

  async function print(seal: ReportSeal): Promise<Uint8Array> {
    const printFacts = (printed: typeof facts): Promise<Uint8Array> =>
      notary.printPaper(
        withTranslation(language, (pageLanguage) => describeReport({ ...printed, seal }, pageLanguage)),
      );
    const { report: shownReport, profiles, savedBy } = facts;
    // An intruder must not be able to prevent the report by storing a letter that no font has.
    const pdf =
      (await printFacts(facts).catch(fallbackIf(hasCode("UNAVAILABLE_FONT"), undefined))) ??
      (await printFacts({ ...facts, ...withCodePoints({ report: shownReport, profiles, savedBy }) }));
    return (await unlessRefused(notary.signPdf(pdf))) ?? pdf;
  }

  const loggedPdf = await print("logged");
  const pendingProof = issuer.register(loggedPdf, claims).then(({ index }) => notary.proofFile(index));
  const proof = await unlessRefused(
    withTimeout(logTimeoutMs, pendingProof, () => Promise.reject(new AttestryError("UNAVAILABLE_STORAGE"))),
  );
  if (proof !== undefined) return sealPdf(loggedPdf, proof);
  const signedPdf = await print("signed");
  const statement = await unlessRefused(issuer.sign(signedPdf, claims));
  return statement === undefined ? print("none") : sealPdf(signedPdf, statement);
}

/** A profile that is damaged too is left out, so the paper has that register's codes in place of labels. */
async function readProfiles(registers: Registers, names: readonly string[]): Promise<Profile[]> {
  const readProfile = async (name: string): Promise<Profile> => parseProfile((await registers.getProfile(name)).text);
  const profiles = await Promise.all(
    names.map((name) => readProfile(name).catch(fallbackIf(isAttestryError, undefined))),
  );
  return profiles.filter((profile) => profile !== undefined);
}

/** The entry of the newest audit's end, if it has this report's hash. The report's file could have been replaced. */
async function findResultEntry(actions: ReportDeps["actions"], report: AuditReport): Promise<number | undefined> {
  const startedAt = Date.parse(report.startedAt) / 1000;
  for (let page = await actions.list(undefined, 100); page.length > 0;) {
    const ending = page.find(({ action }) => action === "audit-ended");
    if (ending !== undefined)
      return ending.facts["report"] === encodeHex(sha256(encodeUtf8(JSON.stringify(report))))
        ? ending.entryIndex
        : undefined;
    const oldest = page.at(-1);
    page = oldest !== undefined && oldest.time >= startedAt ? await actions.list(oldest.sequence, 100) : [];
  }
  return undefined;
}

/** Writes each character that the standard fonts lack as its code point. */
function withCodePoints<T>(value: T): T {
  const toPrintable = (character: string): string =>
    standardCharacters.test(character) ? character : `[U+${character.codePointAt(0)?.toString(16).toUpperCase()}]`;
  return JSON.parse(JSON.stringify(value), (_, member: unknown) =>
    typeof member === "string" ? Array.from(member, toPrintable).join("").slice(0, 2000) : member,
  );
}
