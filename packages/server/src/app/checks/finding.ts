/** What a check finds, and how a group of checks is run. */

import type { CheckItem as ApiCheckItem } from "@attestry/core/client";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import type { CheckOutcome, CodeDefinition, Facts } from "@attestry/notary/internal/feature";
import { withTimeout } from "@attestry/platform/internal/system";
import { extensions } from "../../extensions.ts";
import { type BackupLockCode, backupLockCodes } from "./codes/backup-lock-codes.ts";
import { type ExpiryCode, expiryCodes } from "./codes/expiry-codes.ts";
import { type OfficeCode, officeCodes } from "./codes/office-codes.ts";
import { type PartnerCode, partnerCodes } from "./codes/partner-codes.ts";
import { type ProxyCode, proxyCodes } from "./codes/proxy-codes.ts";
import { type RegisterLedgerCode, registerLedgerCodes } from "./codes/register-ledger-codes.ts";
import { type ServiceCode, serviceCodes } from "./codes/service-codes.ts";
import { type StorageCode, storageCodes } from "./codes/storage-codes.ts";
import { type StoredFileCode, storedFileCodes } from "./codes/stored-file-codes.ts";
import { type WatcherCode, watcherCodes } from "./codes/watcher-codes.ts";

type OwnCode =
  | ExpiryCode
  | OfficeCode
  | PartnerCode
  | ProxyCode
  | RegisterLedgerCode
  | ServiceCode
  | StorageCode
  | BackupLockCode
  | StoredFileCode
  | WatcherCode;

/** The API's types name these codes even if their extension is removed. */
type ExtensionCode = Exclude<ApiCheckItem["code"], OwnCode>;

export type FindingCode = OwnCode | ExtensionCode;

const extensionCodes: Readonly<Record<ExtensionCode, CodeDefinition>> = Object.assign(
  {},
  ...extensions.map(({ codes }) => codes),
);

export const definitionByCode: Readonly<Record<FindingCode, CodeDefinition>> = {
  ...officeCodes,
  ...serviceCodes,
  ...partnerCodes,
  ...proxyCodes,
  ...registerLedgerCodes,
  ...extensionCodes,
  ...watcherCodes,
  ...storageCodes,
  ...backupLockCodes,
  ...storedFileCodes,
  ...expiryCodes,
};

export interface CheckResult extends Facts {
  readonly code: FindingCode;
}

/** A finding with its check, and in English. */
export interface CheckItem extends CheckResult {
  /** The check's stable name, for scripts. */
  readonly check: string;
  readonly result: CheckOutcome;
  readonly message: string;
  /** The remedy. */
  readonly cure?: string;
  /** Present if `status --check` fails because of it, although its result is not `fail`. */
  readonly failsStatusCheck?: true;
}

/** An empty list means that there is nothing to check. */
export type CheckResults = CheckResult | readonly CheckResult[];

/** Checks by their names. */
export type Checks<Subject> = Readonly<Record<string, (subject: Subject) => CheckResults | Promise<CheckResults>>>;

export function toCheckItem(check: string, found: CheckResult, timeZone = "UTC"): CheckItem {
  const { deadline } = found;
  const finding = { ...(deadline && { deadlineDay: formatLocalDay(Date.parse(deadline) / 1000, timeZone) }), ...found };
  const { result, describe, failsStatusCheck } = definitionByCode[finding.code];
  const [message, cure] = describe(finding);
  return {
    check,
    result,
    message,
    ...(cure !== undefined && { cure }),
    ...(failsStatusCheck && { failsStatusCheck }),
    ...toReleasedMembers(finding),
  };
}

/** Scripts read these facts as `count` and `names`. */
function toReleasedMembers({ freeMegabytes, ownerId, hasObjectLock, remedy, ...result }: CheckResult): CheckResult {
  const count = freeMegabytes ?? ownerId ?? (hasObjectLock === undefined ? undefined : Number(hasObjectLock));
  return { ...result, ...(count !== undefined && { count }), ...(remedy !== undefined && { names: [remedy] }) };
}

/** Longer than any request that a check makes. */
const checkTimeoutMs = 60_000;

/** Runs the checks in order. One that throws or hangs is `not-checked`, and does not stop the others. */
export async function runChecks<Subject>(
  checks: Checks<Subject>,
  subject: Subject,
  timeZone?: string,
): Promise<CheckItem[]> {
  const items: CheckItem[] = [];
  const noAnswer = (): CheckResult => ({ code: "not-checked", problem: "There was no answer within a minute." });
  for (const [check, run] of Object.entries(checks)) {
    const findings = await withTimeout(checkTimeoutMs, (async () => run(subject))(), noAnswer).catch(
      ({ message }: Error): CheckResult => ({ code: "not-checked", problem: message }),
    );
    items.push(...[findings].flat().map((finding) => toCheckItem(check, finding, timeZone)));
  }
  return items;
}
