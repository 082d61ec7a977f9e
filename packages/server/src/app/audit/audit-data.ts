/**
 * Audits a data folder: the log against itself and its keys; then administrators' settings, anchors, marks and the
 * vault against the log. It may run beside the notary, and needs the passphrase only to open the vault's content.
 */

import { custodyContentType, encodeHex, keyThumbprint, parseStatement, parseVerifierKey } from "@attestry/core";
import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import { actionContentType } from "@attestry/notary/internal/access";
import {
  type AuditBookmarks,
  type AuditFinding,
  type AuditSummary,
  auditKeyChanges,
  auditLog,
  auditMapRoots,
  auditPredecessors,
  auditRenewals,
  checkDatabaseFiles,
  createAuthorityAudit,
  createNoteChecker,
  loadNotaryEvents,
  runBookmarked,
} from "@attestry/notary/internal/audit";
import {
  createHeadVerifier,
  type HeadVerifier,
  isClockCorrection,
  type LogStore,
  lookUpKeys,
  needsChain,
  readInheritedSize,
  readLogPublicKeys,
  receiptKeysOf,
} from "@attestry/notary/internal/log";
import { openLogStore } from "@attestry/notary/internal/log-store";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { WitnessAuditSummary } from "@attestry/notary/internal/witness-audit";
import { type DataFolder, dataFolder, isWitnessFolder } from "@attestry/platform/internal/data-folder";
import { openStorage, type Storage } from "@attestry/platform/internal/db";
import { readNotaryKeys, thumbprintUrisOf } from "@attestry/platform/internal/keys";
import type { RegistersAuditSummary } from "@attestry/registers/internal/audit";
import { caseEventKind, type VaultAuditSummary } from "@attestry/vault/internal/vault";
import { allSchemas } from "../all-schemas.ts";
import { formerTriggers } from "../upgrade/former-triggers.ts";
import { type AnchorCounts, auditAnchors } from "./audit-anchors.ts";
import { isGap } from "./audit-gaps.ts";
import { auditPart } from "./audit-part.ts";
import type { AuditPart } from "./audit-report.ts";
import { auditSettings } from "./audit-settings.ts";
import { boundFinding, boundLimit } from "./bound-finding.ts";
import { checkCounts, readMarkerFile } from "./check-counts.ts";

export interface AuditDataOptions {
  /**
   * A notary's or a witness's data folder. A notary's folder has the log's keys, and the log itself unless that is in a
   * database.
   */
  readonly data: string;
  /** Address of the database with the log, if it is in one. */
  readonly database?: string;
  /** C2SP verifier keys of witnesses, whose cosignatures are then checked. */
  readonly witnessKeys?: readonly string[];
  /**
   * The passphrase of the vault's keyring. Without it, and without a generated one beside the keyring, encrypted data
   * is among the summary's `gaps`.
   */
  readonly passphrase?: string | undefined;
  /** Called now and then with the progress: the number of entries checked, and their total. */
  readonly onProgress?: (done: number, total: number) => void;
  /** As `onProgress`, for the vault's objects. */
  readonly onObjects?: (done: number) => void;
  /** As `onProgress`, for the registers' records. */
  readonly onRecords?: (done: number) => void;
  /** Called when a part begins. */
  readonly onPart?: (part: AuditPart) => void;
  /** What an interrupted audit has done, which is then left out. The audit adds to them. */
  readonly bookmarks?: AuditBookmarks;
}

export interface DataAuditSummary extends AuditSummary {
  /** Stored data that nothing can be checked against, as sentences; also in `limits`. */
  readonly unknown: readonly string[];
  /** Entries that their signers were not entitled to, but that the log has admitted, as sentences. */
  readonly unentitled: readonly string[];
  /** `unentitled`, then `limits`, with their codes. Empty for a witness's folder. */
  readonly notChecked: readonly AuditLimit[];
  /**
   * Stored data that the audit should have checked and could not, as sentences that name the next step; also in
   * `limits`. The audit has passed only if it has no findings and no gaps.
   */
  readonly gaps: readonly string[];
  /** Undefined when there is no vault. */
  readonly vault: VaultAuditSummary | undefined;
  /** Undefined when there is no register. */
  readonly registers: Omit<RegistersAuditSummary, "limits"> | undefined;
  /** Set only for a witness's folder, which has no log, vault or registers. */
  readonly witness?: WitnessAuditSummary;
}

/**
 * Yields each inconsistency as it is found, and returns the summary.
 * @throws NOT_FOUND when a log or one of its keys is missing, FATAL_CORRUPT when not even the newest head can be read,
 *   FATAL_VERSION
 */
export async function* auditData(options: AuditDataOptions): AsyncGenerator<AuditFinding, DataAuditSummary> {
  const folder = dataFolder(options.data);
  if (isWitnessFolder(folder)) {
    const { auditWitness } = await import("@attestry/notary/internal/witness-audit");
    const { findings, logs, ...summary } = await auditWitness(folder);
    yield* findings.map(boundFinding);
    const emptySummary = { notChecked: [], head: undefined, unentitled: [], vault: undefined, registers: undefined };
    return { ...emptySummary, ...summary, gaps: [], findings: findings.length, witness: { logs } };
  }
  await using resources = new AsyncDisposableStack();
  const storage = resources.adopt(await openStorage(folder, options.database), (resource) => resource.close());
  const store = resources.adopt(await openLogStore(storage, { readOnly: true }), (resource) => resource.close());
  let findings = 0;
  const findingStream = auditAll(folder, storage, store, options);
  for (;;) {
    const next = await findingStream.next();
    if (next.done) return { ...next.value, findings };
    findings += 1;
    yield boundFinding(next.value);
  }
}

/** Runs a whole audit, and passes each finding to `onFinding`. @throws as `auditData` */
export async function runDataAudit(
  options: AuditDataOptions,
  onFinding: (finding: AuditFinding) => void,
): Promise<DataAuditSummary> {
  const audit = auditData(options);
  for (;;) {
    const next = await audit.next();
    if (next.done) return next.value;
    onFinding(next.value);
  }
}

/** The content types of the events that stored data is compared with. Those of the registers all begin alike. */
const notaryContentTypes = [
  actionContentType,
  custodyContentType,
  caseEventKind.contentType,
  "application/vnd.attestry.register-",
];

const partInfos = {
  settings: { name: "issuers, tokens and anchors", files: ["issuers.db", "access.db", "anchors.db"] },
  vault: { name: "the vault", files: ["vault.db"] },
  registers: { name: "the registers", files: ["registers.db"] },
};

async function* auditAll(
  folder: DataFolder,
  storage: Storage,
  store: LogStore,
  options: AuditDataOptions,
): AsyncGenerator<AuditFinding, Omit<DataAuditSummary, "findings">> {
  const { database, passphrase, bookmarks } = options;
  function runPart<Result>(
    part: AuditPart,
    startPart: () => AsyncGenerator<AuditFinding, Result>,
  ): ReturnType<typeof startPart> {
    options.onPart?.(part);
    return runBookmarked(bookmarks, part, startPart);
  }
  const verifier = createHeadVerifier(store.origin, await readLogPublicKeys(folder.keys));
  const { summary, certificates, unentitled, witnesses } = yield* runPart("log", () =>
    auditEntries(folder, store, verifier, options),
  );
  const isLogIntact = summary.findings === 0;
  yield* runPart("map", async function* () {
    if (isLogIntact && summary.head !== undefined) yield* auditMapRoots(store, verifier, summary.head);
  });
  const renewalLimits = yield* runPart("renewals", () => auditRenewals(folder.folder, store));
  const { inherited: inheritedLimits, damage: damagedFiles } = yield* runPart("files", async function* () {
    const notaryKeyNames = thumbprintUrisOf(await readNotaryKeys(folder));
    const { isShared } = storage;
    const inheritedLimits = yield* auditPredecessors({
      dataFolder: folder.folder,
      log: store,
      notaryKeyNames,
      isShared,
    });
    const damagedFiles = await checkDatabaseFiles(storage, allSchemas, formerTriggers);
    yield* damagedFiles;
    return { inherited: inheritedLimits, damage: damagedFiles };
  });
  options.onPart?.("settings");
  using notaryState = await loadNotaryEvents(store, await readNotaryKeys(folder), notaryContentTypes);
  const settingsResult = (yield* runPart("settings", () =>
    auditPart(
      partInfos.settings,
      damagedFiles,
      auditSideData(storage, store, notaryState, { certificates, isLogIntact }),
    ),
  )) ?? { unknown: [], limits: [] };
  const { auditVaultData } = await import("@attestry/vault/internal/audit");
  const vaultAudit = auditVaultData({
    folder,
    storage,
    passphrase,
    notaryState,
    bookmarks,
    onProgress: options.onObjects,
  });
  const vault = yield* runPart("vault", () => auditPart(partInfos.vault, damagedFiles, vaultAudit));
  const { auditRegisters } = await import("@attestry/registers/internal/audit");
  const registersAudit = auditRegisters({
    storage,
    location: { data: folder.folder, database },
    notaryState,
    isLogIntact,
    passphrase,
    bookmarks,
    onProgress: options.onRecords,
  });
  const registersSummary = yield* runPart("registers", () =>
    auditPart(partInfos.registers, damagedFiles, registersAudit),
  );
  const registers = registersSummary && {
    records: registersSummary.records,
    steps: registersSummary.steps,
    erased: registersSummary.erased,
  };
  const misreadings = new Set(vault?.misreadings);
  const isMisreading = ({ message }: AuditLimit): boolean => misreadings.has(message);
  const vaultLimits = vault?.notChecked ?? [];
  const limits = [
    ...vaultLimits.filter(isMisreading),
    ...settingsResult.unknown,
    ...witnesses,
    ...settingsResult.limits,
    ...summary.notChecked,
    ...vaultLimits.filter((limit) => !isMisreading(limit)),
    ...(registersSummary?.limits ?? []),
    ...renewalLimits,
    ...inheritedLimits,
  ];
  const messagesOf = (list: readonly AuditLimit[]): string[] => list.map(({ message }) => message);
  return {
    ...summary,
    limits: messagesOf(limits),
    unknown: messagesOf(settingsResult.unknown),
    unentitled: messagesOf(unentitled),
    notChecked: [...unentitled, ...limits].map(boundLimit),
    gaps: messagesOf(limits.filter(isGap)),
    vault,
    registers,
  };
}

interface AuditedEntries {
  readonly summary: AuditSummary;
  /** The thumbprints of the keys whose statements need a stored chain of certificates. */
  readonly certificates: ReadonlySet<string>;
  readonly unentitled: readonly AuditLimit[];
  /** The witnesses that were not checked. */
  readonly witnesses: readonly AuditLimit[];
}

async function* auditEntries(
  folder: DataFolder,
  store: LogStore,
  verifier: HeadVerifier,
  { witnessKeys = [], onProgress }: AuditDataOptions,
): AsyncGenerator<AuditFinding, AuditedEntries> {
  yield* auditKeyChanges(store, verifier.keyChanges);
  const noteChecker = createNoteChecker(verifier, witnessKeys.map(parseVerifierKey));
  const certificates = new Set<string>();
  const authorityAudit = createAuthorityAudit([
    ...(await readNotaryKeys(folder)).map(keyThumbprint),
    ...receiptKeysOf(verifier),
  ]);
  const summary = yield* auditLog({
    store,
    deriveEntry(entry: Uint8Array, index?: number) {
      const statement = parseStatement(entry);
      if (index !== undefined) authorityAudit.add(index, statement);
      if (needsChain(statement)) certificates.add(encodeHex(statement.key.thumbprint));
      return { issuedAt: statement.issuedAt ?? 0, lookUpKeys: lookUpKeys(statement) };
    },
    checkHead: verifier.check,
    checkNote: noteChecker.check,
    isClockCorrection: (entry, before, head) => isClockCorrection(verifier.keysAt(head.size), entry, before, head),
    ...(onProgress === undefined ? {} : { onProgress }),
  });
  return {
    summary,
    certificates,
    unentitled: authorityAudit.listUnentitled(),
    witnesses: noteChecker.listLimitations(),
  };
}

/** Audits what is stored beside the log: administrators' settings, and data from ledgers, authorities and witnesses. */
async function* auditSideData(
  storage: Storage,
  store: LogStore,
  notaryState: NotaryState,
  {
    certificates: chainlessCertificateHashes,
    isLogIntact,
  }: { readonly certificates: ReadonlySet<string>; readonly isLogIntact: boolean },
): AsyncGenerator<AuditFinding, { readonly unknown: readonly AuditLimit[]; readonly limits: readonly AuditLimit[] }> {
  const findings: AuditFinding[] = [];
  const { folder } = storage;
  const { keys } = notaryState;
  // The mark and the actions are read first: a running notary can only add to what they list.
  const marker = await readMarkerFile(folder, keys, findings);
  const hasEntries = ((await store.readHead())?.size ?? 0) > 0;
  const settings = await auditSettings({
    storage,
    notaryState,
    marker,
    origin: store.origin,
    chainlessCertificateHashes,
    hasEntries,
  });
  yield* settings.findings;
  const anchorCounts = yield* auditAnchors(storage, store, notaryState);
  // Actions inherited from a predecessor log are left out, because their counts are of that log's anchors. Unreadable
  // entries are reported by the log's own audit.
  const inheritedSize = await readInheritedSize(store, thumbprintUrisOf(keys)).catch(() => 0); // harmless: reported
  const actions = settings.actions.filter(({ entryIndex }) => entryIndex >= inheritedSize);
  const isEmbedded = !storage.isShared;
  const uncheckable = await checkCounts(
    { folder, log: store, isLogIntact, isEmbedded, marker, actions, anchorCounts },
    findings,
  );
  yield* findings;
  return {
    unknown: [...settings.uncheckable, ...uncheckable],
    limits: [describeAnchorLimit(anchorCounts), createAuditLimit("sessions")],
  };
}

function describeAnchorLimit(anchors: AnchorCounts): AuditLimit {
  const count = [...(anchors?.values() ?? [])].reduce((sum, anchorCount) => sum + anchorCount, 0);
  if (count === 0) return createAuditLimit("no-anchors");
  return createAuditLimit("anchors-offline", { count });
}
