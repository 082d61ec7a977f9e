/**
 * The printable certificate of an entry: a PDF for a clerk to hand out and a court to read. It describes what the
 * entry's proof file shows, and how to check that without trusting the certificate.
 */

import { encodeHex, type LaterStatement, type QuotedCheckpoint, thumbprintUri } from "@attestry/core";
import type { JudgedContent, UnknownCause } from "@attestry/core/client/judge";
import { formatDay, formatTime } from "@attestry/core/internal/format";
import { storedFileIssuer } from "@attestry/core/internal/owners";
import { closedSubject } from "@attestry/core/register";
import { type CertificateFacts, type EntryToCertify, readCertificateFacts } from "./certificate-facts.ts";
import { type CertificateMessages, certificateMessages, type TimeStyle } from "./localization.ts";
import { onRecordNoticeOf } from "./on-record.ts";
import { createPaper, type Paper, withTranslation } from "./paper.ts";
import type { Letterhead, PaperNotice } from "./paper-heading.ts";
import { paperMessages } from "./paper-messages.ts";
import type { LabeledRow, PaperSection } from "./paper-sections.ts";
import { voidNoticesOf } from "./void-notice.ts";

export interface CertificateOptions extends EntryToCertify, TimeStyle {
  /** The notary's public address, without a trailing slash: `https://notary.example.gov`. */
  readonly base: string;
  /** Whole seconds of Unix time. */
  readonly now: number;
  readonly agency?: Letterhead | undefined;
  /** For a register's paper: what the registers, and the sealed documents that it names, add to its proof. */
  readonly judgment?: Pick<JudgedContent, "standing" | "seals"> | undefined;
  /** For a redacted copy: whether its original is known not to be in force. */
  readonly isOriginalWithdrawn?: boolean | undefined;
}

/** @throws FATAL_CORRUPT when the proof is not valid: then there is nothing to certify; UNAVAILABLE_FONT */
export async function createCertificate(options: CertificateOptions): Promise<Uint8Array> {
  const facts = await readCertificateFacts(options);
  return createPaper(
    withTranslation(options.language, (language) => describeCertificate(facts, { ...options, language })),
  );
}

function describeCertificate(facts: CertificateFacts, options: CertificateOptions): Paper {
  const { agency, language, timeZone, base, now } = options;
  const messages = certificateMessages[language];
  const text: CertificateFormatters = {
    messages,
    formatTime: (seconds) => formatTime(seconds, options),
    formatDate: (seconds) => formatDay(seconds, options),
  };
  const entryUrl = `${base}/entry/${facts.index}${language === "en" ? "" : `?lang=${language}`}`;
  const { steps, limits } = messages;
  return {
    agency,
    language,
    timeZone,
    title: messages.title,
    subtitle: messages.entry(facts.index),
    notices: buildNotices(facts, text, options),
    sections: [
      { heading: messages.record.heading, rows: summaryRows(facts, text) },
      { heading: limits.heading, list: { items: limits.list(text.formatTime(now)), isNumbered: false } },
    ],
    statement: messages.certifies(agency?.name ?? paperMessages[language].unnamedAgency),
    issuedAt: now,
    code: { link: entryUrl },
    technical: [
      ...technicalSections(facts, text),
      {
        heading: steps.heading,
        list: {
          items: steps.list({ proof: `${base}/v1/entries/${facts.index}/proof`, entry: entryUrl }),
          isNumbered: true,
        },
        rows: [
          { label: steps.verifierKey, value: facts.verifierKey, mono: true },
          { label: steps.receiptKey, value: facts.receiptKey, mono: true },
        ],
      },
    ],
  };
}

interface CertificateFormatters {
  readonly messages: CertificateMessages;
  /** @param seconds whole seconds of Unix time */
  readonly formatTime: (seconds: number) => string;
  readonly formatDate: (seconds: number) => string;
}

function buildNotices(
  facts: CertificateFacts,
  { messages, formatTime }: CertificateFormatters,
  { now, language, judgment, isOriginalWithdrawn }: CertificateOptions,
): PaperNotice[] {
  const { relation } = facts.statement;
  const signersStatements = facts.laterStatements.filter(({ ending }) => ending === undefined);
  const boxes: PaperNotice[] = signersStatements.map(({ kind, issuer, issuedAt, index, reason }: LaterStatement) => {
    const boxMessages = kind === "revokes" ? messages.revoked : messages.superseded;
    const tone = kind === "revokes" ? "bad" : "warn";
    return {
      tone,
      heading: boxMessages.heading,
      text: boxMessages.text(nameForPeople(issuer, messages), formatTime(issuedAt), index, reason),
    };
  });
  const { issuerRevocation } = facts;
  const { standing } = judgment ?? facts;
  if (facts.verdict === "issuer_revoked" && issuerRevocation !== undefined) {
    const { heading, text } = messages.issuerRevoked;
    boxes.push({
      tone: "bad",
      heading,
      text: text(formatTime(Date.parse(issuerRevocation.at) / 1000), issuerRevocation.reason),
    });
  } else if (isOriginalWithdrawn === true) {
    boxes.push({ tone: "bad", ...messages.originalWithdrawn });
  } else if (boxes.length === 0 && relation?.kind !== "revokes") {
    if (judgment?.seals?.some(({ decides, verdict }) => decides && verdict !== "incomplete"))
      boxes.push({ tone: "bad", ...messages.sourceWithdrawn });
    else if (standing.state === "in_force" && standing.isOnRecord) boxes.push(onRecordNoticeOf(language, false));
    else if (standing.state === "unknown" && standing.cause === "later_instruments")
      boxes.push(onRecordNoticeOf(language, true));
    else if (standing.state === "in_force")
      boxes.push({ tone: "good", heading: messages.inForce.heading, text: messages.inForce.text(formatTime(now)) });
    else if (standing.state === "unknown" && standing.cause === "stored")
      boxes.push({ tone: "plain", ...messages.stored });
    else if (standing.state === "unknown")
      boxes.push({ tone: "warn", ...messages[unknownMessageOf(standing.cause, facts)] });
    else if (standing.state === "disputed") boxes.push({ tone: "warn", ...messages.disputed });
    else if (standing.reason === "void" && standing.instrument !== undefined)
      boxes.push(...voidNoticesOf(standing.instrument, language));
    else {
      const tone = standing.reason === "replaced" ? "warn" : "bad";
      const ending = standing.changedInstruments === undefined ? standing.reason : "outdated";
      boxes.push({ tone, heading: messages.ended.headings[ending], text: messages.ended.text });
    }
  }
  if (relation !== undefined) {
    const boxMessages = messages[relation.kind];
    const description = boxMessages.text(relation.reason);
    boxes.unshift({
      tone: relation.kind === "revokes" ? "bad" : "warn",
      heading: boxMessages.heading,
      text: description,
    });
  }
  return boxes;
}

function unknownMessageOf(cause: UnknownCause, { mayLackLaterStatements }: CertificateFacts) {
  if (mayLackLaterStatements) return "unconfirmed";
  return cause === "unproven" ? "incomplete" : "notKnown";
}

/** Whether a subject or an issuer's name was made for programs: a hash, a key, or one of our own prefixes. */
function isIdentifier(text: string): boolean {
  return /^(ni|urn|did|register|attestry):|[0-9a-f]{32}/.test(text);
}

function nameForPeople(issuer: string, { summary }: CertificateMessages): string {
  if (issuer === storedFileIssuer) return summary.storedSigner;
  return isIdentifier(issuer) ? summary.unnamedSigner : shortenName(issuer);
}

function signerNameOf(facts: CertificateFacts, messages: CertificateMessages): string {
  const name = facts.signingAgency ?? facts.statement.issuer;
  const isUnnamedNotary = facts.isSignedByNotary && name !== storedFileIssuer && isIdentifier(name);
  return isUnnamedNotary ? messages.summary.ownSigner : nameForPeople(name, messages);
}

/** What the first page says: the facts that a lay reader can use. */
function summaryRows(facts: CertificateFacts, { messages, formatTime }: CertificateFormatters): LabeledRow[] {
  const { statement, copy, registeredAt, notAfter } = facts;
  const { summary, record, signer, time } = messages;
  const number = statement.subject.replace(/^register:[^/]+\//, "");
  const timeBasis = notAfter.source === "log" ? summary.byOwnClock : summary.confirmedBy(notAfter.names.join(", "));
  return [
    ...(isIdentifier(number) ? [] : [{ label: record.subject, value: number }]),
    { label: summary.signedBy, value: signerNameOf(facts, messages) },
    ...(copy === undefined ? [] : [{ label: signer.capacity, value: signer.copy(copy.instrument) }]),
    { label: time.registered, value: formatTime(registeredAt), note: summary.byOwnClock },
    { label: time.notAfter, value: formatTime(notAfter.time), note: timeBasis },
  ];
}

function technicalSections(facts: CertificateFacts, text: CertificateFormatters): PaperSection[] {
  const { record, signer, time, log, anchors } = text.messages;
  const rows = anchorRows(facts, text);
  return [
    { heading: record.file, rows: recordRows(facts, text), remark: record.explanation },
    { heading: signer.heading, rows: signerRows(facts, text) },
    { heading: time.heading, rows: timeRows(facts, text) },
    { heading: log.heading, rows: logRows(facts, text) },
    { heading: anchors.heading, rows, remark: rows.length > 0 ? anchors.explanation : anchors.none },
  ];
}

function recordRows({ statement }: CertificateFacts, { messages: { record } }: CertificateFormatters): LabeledRow[] {
  const isUnnamed = statement.subject.startsWith("ni:///"); // RFC 6920: this subject only repeats the hash
  const subject = statement.subject === closedSubject ? record.closedSubject : statement.subject;
  return [
    { label: record.subject, value: isUnnamed ? record.noSubject : subject },
    { label: record.hash, value: encodeHex(statement.digest), mono: true },
    { label: record.mediaType, value: statement.contentType ?? record.notStated },
    ...(statement.relation ? [{ label: record.target, value: encodeHex(statement.relation.target), mono: true }] : []),
  ];
}

/** The text that a certificate prints for each signature algorithm. */
const algorithmLabels = {
  ES256: "ES256: ECDSA, P-256, SHA-256",
  ES384: "ES384: ECDSA, P-384, SHA-384",
  EdDSA: "EdDSA: Ed25519",
  RS256: "RS256: RSA, PKCS #1 v1.5, SHA-256",
  PS256: "PS256: RSA, PSS, SHA-256",
} as const;

function signerRows(
  { statement, certificate, signingAgency }: CertificateFacts,
  { messages: { signer }, formatDate }: CertificateFormatters,
): LabeledRow[] {
  const { key, algorithm } = statement;
  const issuer = signingAgency ?? statement.issuer;
  const keyText = key.kind === "kid" ? thumbprintUri(key.thumbprint) : `x5t sha-256 ${encodeHex(key.thumbprint)}`;
  const rows: LabeledRow[] = [
    { label: signer.issuer, value: shortenName(issuer), mono: keyText === issuer },
    ...(keyText === issuer ? [] : [{ label: signer.key, value: keyText, mono: true }]),
    { label: signer.algorithm, value: algorithmLabels[algorithm] },
  ];
  if (certificate === undefined) return [...rows, { label: signer.knownBy, value: signer.byKey }];
  const { subject, notBefore, notAfter } = certificate;
  const value = signer.certified(subject, certificate.issuer, formatDate(notBefore), formatDate(notAfter));
  return [...rows, { label: signer.certificate, value }, { label: signer.knownBy, value: signer.byCertificate }];
}

const toCheckpointRef = ({ origin, size }: QuotedCheckpoint) => ({ origin, size });

function timeRows(
  facts: CertificateFacts,
  { messages: { time: timeMessages }, formatTime }: CertificateFormatters,
): LabeledRow[] {
  const { statement, notAfter, notBefore } = facts;
  const basis = notAfter.source === "log" ? timeMessages.byLog : timeMessages.byWitnesses(notAfter.names.join(", "));
  return [
    ...(statement.issuedAt === undefined
      ? []
      : [{ label: timeMessages.stated, value: formatTime(statement.issuedAt), note: timeMessages.statedNote }]),
    { label: timeMessages.notAfter, value: formatTime(notAfter.time), note: basis },
    notBefore === undefined || statement.after === undefined
      ? { label: timeMessages.signedAfter, value: timeMessages.noLowerBound }
      : {
          label: timeMessages.signedAfter,
          value: formatTime(notBefore.time),
          note: timeMessages.byQuotedCheckpoint(toCheckpointRef(statement.after)),
        },
  ];
}

function logRows(facts: CertificateFacts, { messages: { log }, formatTime }: CertificateFormatters): LabeledRow[] {
  const witnesses = facts.cosignatures
    .map((cosignature) => log.witness(cosignature.name, formatTime(cosignature.time)))
    .join("\n");
  return [
    { label: log.origin, value: facts.origin },
    { label: log.index, value: String(facts.index) },
    { label: log.leafHash, value: encodeHex(facts.leafHash), mono: true },
    { label: log.treeSize, value: log.entries(facts.treeSize) },
    { label: log.rootHash, value: encodeHex(facts.rootHash), mono: true },
    { label: log.signedBy, value: log.signedByLog },
    { label: log.witnesses, value: witnesses === "" ? log.noWitness : witnesses },
  ];
}

function anchorRows(
  { anchors, timeStamps }: CertificateFacts,
  { messages: { anchors: anchorMessages }, formatTime }: CertificateFormatters,
): LabeledRow[] {
  return [
    ...anchors.map(({ ledgerFields, blockHash, time: anchoredAt }) => ({
      label: anchorMessages.ledger,
      value: anchorMessages.anchor(ledgerFields, formatTime(anchoredAt)),
      note:
        ledgerFields["transaction"] === undefined
          ? anchorMessages.blockHash(`0x${encodeHex(blockHash)}`)
          : anchorMessages.transaction(encodeHex(blockHash)),
    })),
    ...timeStamps.map(({ authority, time: stampedAt }) => ({
      label: anchorMessages.stampedBy,
      value: anchorMessages.timeStamp(authority, formatTime(stampedAt)),
    })),
  ];
}

/** Cuts the middle out of a long name, since an issuer's name may be longer than a page. */
function shortenName(name: string): string {
  return name.length <= 512 ? name : `${name.slice(0, 384)}…${name.slice(-127)}`;
}
