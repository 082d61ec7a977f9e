/** An audit's report, as a paper in the common frame. Its length is limited, however many findings there are. */
import { describeFinding, describeLimits, toBoundedText } from "@attestry/core/internal/audit";
import { formatNumber, formatTime } from "@attestry/core/internal/format";
import type { Profile } from "@attestry/core/internal/register";
import type { AuditFinding } from "@attestry/notary/internal/audit";
import type { LabeledRow, Paper, PaperNotice, PaperSection } from "@attestry/notary/internal/pdf";
import type { CertificateLanguage } from "@attestry/notary/internal/pdf-text";
import type { AuditReport } from "../audit-report.ts";
import { type ReportSeal, reportMessages } from "./report-messages.ts";

export interface ReportFacts extends Pick<Paper, "agency" | "timeZone" | "issuedAt"> {
  /** The report, as the person who saves it may see it. Each of its `named` findings is printed. */
  readonly report: AuditReport;
  /** The profiles of the registers that its findings are about. */
  readonly profiles: readonly Profile[];
  readonly savedBy: string;
  /** The log's name. */
  readonly origin: string;
  /** The entry that has the hash of the audit's result; undefined if the log confirms none. */
  readonly resultEntry: number | undefined;
  /** Random, so that nobody can guess the paper's values from its hash in the log. */
  readonly reportNumber: string;
  readonly seal: ReportSeal;
}

const maxLimits = 40;
const maxMessageLength = 400;

export function describeReport(facts: ReportFacts, language: CertificateLanguage): Paper {
  const { agency, timeZone, issuedAt, report, profiles, savedBy, seal } = facts;
  const messages = reportMessages[language];
  const toTime = (isoTime: string): string => formatTime(Date.parse(isoTime) / 1000, { language, timeZone });
  const limits = describeLimits(report, language).map(({ text }) => text);
  const omittedLimits = limits.length - maxLimits;
  const limitSection = {
    heading: messages.notChecked,
    list: { items: limits.slice(0, maxLimits), isNumbered: false },
    remark: omittedLimits > 0 ? messages.omittedLimits(formatNumber(omittedLimits, language)) : undefined,
  };
  const auditRows = [
    { label: messages.runBy, value: report.by },
    { label: messages.began, value: toTime(report.startedAt) },
    { label: messages.ended, value: toTime(report.endedAt) },
    { label: messages.savedBy, value: savedBy },
  ];
  return {
    agency,
    timeZone,
    language,
    issuedAt,
    title: messages.title,
    subtitle: messages.subtitle(toTime(report.endedAt)),
    notices: listNotices(facts, language),
    sections: [
      { heading: messages.audit, rows: auditRows },
      ...describeScope(report, language, toTime),
      ...report.named.map((finding, index) => toFindingSection(finding, index + 1, language, profiles)),
      ...(limits.length > 0 ? [limitSection] : []),
    ],
    technical: describeTechnical(facts, language),
    statement: seal === "logged" ? `${messages.statement} ${messages.seals.logged}` : messages.statement,
    code: undefined,
  };
}

function listNotices({ report, resultEntry, seal }: ReportFacts, language: CertificateLanguage): PaperNotice[] {
  const messages = reportMessages[language];
  const { findings, named, problem } = report;
  const count = (value: number): string => formatNumber(value, language);
  const notices: (PaperNotice | false)[] = [
    findings > 0 && { tone: "bad", ...messages.failed(count(findings)) },
    problem !== undefined && { tone: "warn", ...messages.stopped(problem.code) },
    findings === 0 && problem === undefined && resultEntry !== undefined && { tone: "good", ...messages.passed },
    findings === 0 && problem === undefined && resultEntry === undefined && { tone: "warn", ...messages.passed },
    findings > named.length && {
      tone: "warn",
      ...messages.omitted(count(named.length), count(findings - named.length)),
    },
    resultEntry === undefined && { tone: "warn", ...messages.unconfirmed },
    seal !== "logged" && { tone: "warn", heading: messages.weakSeal, text: messages.seals[seal] },
  ];
  return notices.filter((notice) => notice !== false);
}

function describeScope(
  { scope }: AuditReport,
  language: CertificateLanguage,
  toTime: (isoTime: string) => string,
): PaperSection[] {
  if (scope === undefined) return [];
  const messages = reportMessages[language];
  const count = (value: number): string => formatNumber(value, language);
  const { treeSize, checkpointTime, vault, registers } = scope;
  const rows = [
    {
      label: messages.trail,
      value: messages.entries(count(treeSize)),
      ...(checkpointTime !== undefined && { note: messages.checkpoint(toTime(checkpointTime)) }),
    },
    { label: messages.access, value: messages.accessText },
    vault && { label: messages.files, value: messages.fileCounts(count(vault.objects), count(vault.events)) },
    registers && {
      label: messages.registers,
      value: messages.registerCounts(count(registers.records), count(registers.steps)),
    },
  ];
  return [{ heading: messages.checked, rows: rows.filter((row) => row !== undefined) }];
}

function toFindingSection(
  finding: AuditFinding,
  number: number,
  language: CertificateLanguage,
  profiles: readonly Profile[],
): PaperSection {
  const messages = reportMessages[language];
  const { title, text, differences, remark } = describeFinding(finding, language, profiles);
  const differenceRows = differences.map(({ field, values }): LabeledRow => {
    const lines = values.map(({ label, text: value, isValue }) => `${label}: ${isValue ? `“${value}”` : value}`);
    return { label: field, value: lines.join("\n") };
  });
  return {
    heading: `${number}. ${title}`,
    rows: [{ label: messages.finding, value: text }, ...differenceRows],
    remark,
  };
}

function describeTechnical(facts: ReportFacts, language: CertificateLanguage): PaperSection[] {
  const { report, origin, resultEntry, reportNumber } = facts;
  const messages = reportMessages[language];
  const headRows = [
    { label: messages.origin, value: origin },
    { label: messages.size, value: report.scope?.treeSize },
    { label: messages.rootHash, value: report.scope?.rootHash },
    { label: messages.resultEntry, value: resultEntry },
    { label: messages.reportNumber, value: reportNumber },
  ].flatMap(({ label, value }) => (value === undefined ? [] : { label, value: String(value), mono: true }));
  const items = report.named.map(({ message, expected, found }) => {
    const values = expected === undefined || found === undefined ? "" : ` Expected ${expected}, found ${found}.`;
    return toBoundedText(message + (message.includes(found ?? "") ? "" : values), maxMessageLength);
  });
  // The messages are English, so a translation does not repeat them.
  const hasMessages = language === "en" && items.length > 0;
  return [
    { heading: messages.head, rows: headRows },
    ...(hasMessages ? [{ heading: messages.messages, list: { items, isNumbered: true } }] : []),
  ];
}
