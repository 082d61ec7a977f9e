/** `attestry inspect`: prints the content of a proof file, without verifying it. */
import { X509Certificate } from "node:crypto";
import {
  type AttestryError,
  encodeHex,
  type InheritedEvidence,
  isAttestryError,
  keyThumbprint,
  leafHash,
  ledgerFacts,
  type Note,
  type ProofFile,
  parseNote,
  parseProofFile,
  positionFacts,
  type Receipt,
  readAnchor,
  thumbprintUri,
} from "@attestry/core";
import { formatIsoTime } from "@attestry/core/internal/report";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { readProof } from "../files/read-proof.ts";
import { addExamplesHelp } from "../help.ts";
import { formatUtcTime } from "../terminal/format-time.ts";
import { type Output, sanitize } from "../terminal/output.ts";

export function configure(command: Command): void {
  command
    .description("Shows the content of a proof file. Nothing is checked; to verify it, use attestry verify.")
    .argument("<proof>", "the proof file, or the file beside it")
    .option("--json", "print one JSON object");
  addExamplesHelp(command, {
    "attestry inspect deed.pdf.proof": "who, what, when, and in which log",
    "attestry inspect deed.pdf --json": "the same for a script",
  });
  setAction(command, async ({ output }, _options, path) => inspect(path as string, output));
}

async function inspect(path: string, output: Output): Promise<ExitCode> {
  const proof = await describeProof(readProof(path));
  output.printJson(proof);
  for (const line of formatLines(proof)) output.line(line);
  output.line("\nThis is the proof's content, unchecked. To verify it: attestry verify FILE");
  return 0;
}

type JsonValue = string | number | boolean | { readonly [name: string]: JsonValue } | readonly JsonValue[];

/** The proof as one JSON value. The text for people is derived from it, so both have the same content. */
async function describeProof({ statement, evidence, receipts, later }: ProofFile): Promise<Record<string, JsonValue>> {
  const { contentType, relation, after } = statement;
  return {
    statement: {
      issuer: statement.issuer,
      subject: statement.subject,
      ...(statement.issuedAt !== undefined && { issuedAt: formatIsoTime(statement.issuedAt) }),
      hash: `sha256:${encodeHex(statement.digest)}`,
      ...(contentType === undefined ? {} : { contentType }),
      ...(relation === undefined ? {} : { [relation.kind]: encodeHex(relation.target), reason: relation.reason }),
      ...(after && { signedAfter: { log: after.origin, treeSize: after.size, rootHash: encodeHex(after.rootHash) } }),
      algorithm: statement.algorithm,
      signedWith:
        statement.key.kind === "kid"
          ? thumbprintUri(statement.key.thumbprint)
          : `certificate ${encodeHex(statement.key.thumbprint)}`,
      leafHash: encodeHex(leafHash(statement.entry)),
      bytes: statement.entry.length,
    },
    ...(evidence.coseKey && { key: thumbprintUri(keyThumbprint(evidence.coseKey)) }),
    ...(evidence.chain && { certificates: evidence.chain.map(describeCertificate) }),
    ...(evidence.checkpointAfter && { checkpointAfter: describeCheckpoint(evidence.checkpointAfter) }),
    receipts: await Promise.all(receipts.map(describeReceipt)),
    ...(evidence.renewals && {
      renewals: (await import("../renew/describe-renewals.ts")).describeRenewals(evidence.renewals),
    }),
    later: later.map(describeLaterStatement),
  };
}

async function describeReceipt({ claims, size, index, path, algorithm, evidence }: Receipt): Promise<JsonValue> {
  const { checkpoint, receiptKey, verifierKeys = [], anchors = [], timeStamps = [] } = evidence;
  return {
    log: claims.iss ?? "(not named)",
    index,
    treeSize: size,
    ...(claims.iat === undefined ? {} : { time: formatIsoTime(claims.iat) }),
    algorithm,
    ...(receiptKey && { receiptKey: thumbprintUri(keyThumbprint(receiptKey)) }),
    verifierKeys,
    ...(evidence.keyChanges && { keyChanges: evidence.keyChanges.length }),
    hashesInPath: path.length,
    ...(checkpoint === undefined ? {} : { checkpoint: describeCheckpoint(checkpoint) }),
    anchors: await Promise.all(anchors.map(describeAnchor)),
    timeStamps: await Promise.all(timeStamps.map(describeTimeStamp)),
    ...(evidence.inherited && { inherited: await Promise.all(evidence.inherited.map(describeInherited)) }),
  };
}

async function describeInherited({ checkpoint, anchors, timeStamps }: InheritedEvidence): Promise<JsonValue> {
  return {
    checkpoint: describeCheckpoint(checkpoint),
    anchors: await Promise.all(anchors.map(describeAnchor)),
    timeStamps: await Promise.all(timeStamps.map(describeTimeStamp)),
  };
}

async function describeAnchor(bytes: Uint8Array): Promise<JsonValue> {
  try {
    const finding = await readAnchor(bytes);
    const { ledger, blockHash, time } = finding;
    const position = positionFacts(finding);
    const hash = "block" in position ? { blockHash: `0x${encodeHex(blockHash)}` } : {};
    return { ...ledgerFacts(ledger), ...position, ...hash, time: formatIsoTime(time) };
  } catch (error) {
    return describeUnreadable(error);
  }
}

async function describeTimeStamp(token: Uint8Array): Promise<JsonValue> {
  const { parseTimeStampToken } = await import("@attestry/core/timestamp");
  try {
    const { time, policy, serial } = parseTimeStampToken(token).info;
    return { time: formatIsoTime(time), policy, serial };
  } catch (error) {
    return describeUnreadable(error);
  }
}

function describeCheckpoint(bytes: Uint8Array): JsonValue {
  let note: Note;
  try {
    note = parseNote(bytes);
  } catch (error) {
    return describeUnreadable(error);
  }
  return {
    text: note.text.trimEnd().split("\n"),
    signatures: note.signatures.map(({ name, keyId }) => `${name} (key ${encodeHex(keyId)})`),
  };
}

function describeCertificate(der: Uint8Array): JsonValue {
  try {
    // Wrap the certificate as PEM. Node looks for PEM first, even inside DER, so it would otherwise read another
    // certificate that this one contains as PEM.
    const pem = `-----BEGIN CERTIFICATE-----\n${Buffer.from(der).toString("base64")}\n-----END CERTIFICATE-----\n`;
    const { subject, issuer, validFrom, validTo } = new X509Certificate(pem);
    return { subject: subject.replaceAll("\n", ", "), issuer: issuer.replaceAll("\n", ", "), validFrom, validTo };
  } catch {
    return "a certificate that cannot be read"; // harmless: reported
  }
}

function describeLaterStatement(bytes: Uint8Array): JsonValue {
  try {
    const { issuer, issuedAt, relation } = parseProofFile(bytes).statement;
    return {
      kind: relation?.kind ?? "(no relation)",
      reason: relation?.reason ?? "",
      issuer,
      ...(issuedAt !== undefined && { issuedAt: formatIsoTime(issuedAt) }),
    };
  } catch (error) {
    return describeUnreadable(error);
  }
}

function describeUnreadable(error: unknown): JsonValue {
  if (!isAttestryError(error)) throw error;
  return `cannot be read: ${(error as AttestryError).message}`;
}

const labels: Readonly<Record<string, string>> = {
  issuedAt: "issued at",
  contentType: "media type",
  signedWith: "signed with",
  leafHash: "leaf hash",
  signedAfter: "signed after",
  rootHash: "root hash",
  checkpointAfter: "quoted checkpoint",
  treeSize: "tree size",
  receiptKey: "receipt key",
  verifierKeys: "verifier keys",
  keyChanges: "key changes",
  hashesInPath: "hashes in path",
  timeStamps: "time stamps",
  chainId: "chain",
  blockHash: "block hash",
  validFrom: "valid from",
  validTo: "valid to",
  later: "later statements",
};

function formatLines(value: { readonly [name: string]: JsonValue }, indent = ""): string[] {
  return Object.entries(value).flatMap(([name, item]) => {
    const label = `${indent}${labels[name] ?? name}`;
    if (typeof item !== "object") return [`${label.padEnd(22)} ${sanitize(formatScalar(name, item))}`];
    if (!Array.isArray(item))
      return [`${label}:`, ...formatLines(item as { [name: string]: JsonValue }, `${indent}  `)];
    if (item.length === 0) return [`${label.padEnd(22)} none`];
    return [`${label}:`, ...item.flatMap((element: JsonValue) => formatListItem(element, `${indent}  `))];
  });
}

function formatListItem(item: JsonValue, indent: string): string[] {
  if (typeof item !== "object") return [`${indent}- ${truncate(sanitize(String(item)))}`];
  return formatLines(item as { [name: string]: JsonValue }, `${indent}  `).map((line, index) =>
    index === 0 ? `${indent}- ${line.trimStart()}` : line,
  );
}

/** Shortens a long text, since an ML-DSA key would fill the screen. */
function truncate(text: string): string {
  return text.length <= 160 ? text : `${text.slice(0, 100)}… (${text.length} characters; --json shows them)`;
}

function formatScalar(name: string, item: string | number | boolean): string {
  const seconds = name === "issuedAt" || name === "time" ? Date.parse(String(item)) / 1000 : Number.NaN;
  return Number.isNaN(seconds) ? String(item) : formatUtcTime(seconds);
}
