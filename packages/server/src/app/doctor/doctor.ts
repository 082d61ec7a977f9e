/** `@attestry/server/doctor`: checks a notary's operation through its data folder and its address. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { createAccessClient, createNotaryClient } from "@attestry/core/client";
import { openLogStore } from "@attestry/notary/internal/log-store";
import { type DataFolder, dataFolder } from "@attestry/platform/internal/data-folder";
import { openStorage } from "@attestry/platform/internal/db";
import { createAdminTokenFetch, matchOwnNotary } from "@attestry/platform/internal/own-notary";
import { isLoopback } from "@attestry/platform/internal/system";
import { describeAlarm, hintOfAlarm, readAlarms } from "../alarms/saved-alarms.ts";
import { readAuditReport } from "../audit/audit-report.ts";
import { runChecks, toCheckItem } from "../checks/finding.ts";
import { folderChecks } from "../checks/folder-checks.ts";
import { hasRecords } from "../checks/has-records.ts";
import { statusChecks } from "../checks/status-checks.ts";
import { storageChecks } from "../checks/storage-checks.ts";
import type { Diagnosis } from "./diagnosis.ts";
import { runProbes } from "./probes.ts";

export type { Diagnosis };

export interface DoctorOptions {
  /** The data folder. If undefined, only the running notary is examined. */
  readonly data: string | undefined;
  readonly database?: string | undefined;
  /** The notary's address, without a trailing slash. */
  readonly url: string;
  /** The time-out of each request, in milliseconds. Default 10,000. */
  readonly timeout?: number;
}

/**
 * The doctor makes the checks of the list that it can make itself, so that it also helps when the notary is down. It
 * asks the notary for the others.
 * @throws USAGE_FILE when the folder is not a notary's
 */
export async function diagnose({
  data,
  database,
  url,
  timeout: timeoutMs = 10_000,
}: DoctorOptions): Promise<Diagnosis[]> {
  if (data === undefined) {
    const message =
      "Not checked: keys, disk, backup, audit, staff and the trust file. Name the data folder with --data.";
    return [{ check: "folder", result: "unknown", message }, ...(await diagnoseRunningNotary(url, timeoutMs, []))];
  }
  const folder = dataFolder(data);
  if (![folder.access, folder.adminToken, join(data, "log.db")].some(existsSync))
    throw new AttestryError(
      "USAGE_FILE",
      `${data} is not a notary's data folder, or this user cannot read it. Name it with --data.`,
    );
  const { origin, diagnoses } = await diagnoseStorage(folder, database);
  const subject = { folder, now: Date.now() / 1000, hasRecords: () => hasStoredRecords(folder, database) };
  diagnoses.push(...(await runChecks(folderChecks, subject)), ...listRepairs(folder));
  return diagnoseRunningNotary(url, timeoutMs, diagnoses, origin === undefined ? undefined : { origin, folder });
}

async function diagnoseStorage(
  folder: DataFolder,
  database: string | undefined,
): Promise<{ origin?: string; diagnoses: Diagnosis[] }> {
  try {
    await using resources = new AsyncDisposableStack();
    const storage = resources.adopt(await openStorage(folder, database), (resource) => resource.close());
    const log = resources.adopt(await openLogStore(storage, { readOnly: true }), (resource) => resource.close());
    const count = (await log.readHead())?.size ?? 0;
    return {
      origin: log.origin,
      diagnoses: [
        toCheckItem("log", { code: "log-readable", about: log.origin, count }),
        ...(await runChecks(storageChecks, { folder, storage, now: Date.now() / 1000 })),
      ],
    };
  } catch (error) {
    return { diagnoses: [toCheckItem("log", { code: "log-unreadable", problem: (error as Error).message })] };
  }
}

async function hasStoredRecords(folder: DataFolder, database: string | undefined): Promise<boolean> {
  const storage = await openStorage(folder, database);
  return hasRecords(storage).finally(() => storage.close());
}

const maxListedRepairs = 10;

/** These name records of closed registers, so only whoever can read the folder sees them. */
function listRepairs(folder: DataFolder): Diagnosis[] {
  const toDiagnosis = (message: string, cure: string): Diagnosis => ({
    check: "repair",
    result: "fail",
    message,
    cure,
  });
  try {
    const lastAuditEnd = readAuditReport(folder.lastAudit)?.endedAt; // the check `audit` reports that audit
    const alarms = readAlarms(folder).filter(({ part, time }) => part !== "audit" || time !== lastAuditEnd);
    const listed = alarms
      .slice(0, maxListedRepairs)
      .map((alarm) => toDiagnosis(describeAlarm(alarm), hintOfAlarm(alarm)));
    const moreCount = alarms.length - listed.length;
    return moreCount > 0 ? [...listed, toDiagnosis(`And ${moreCount} more.`, "See attestry status.")] : listed;
  } catch (error) {
    return [toCheckItem("repair", { code: "not-checked", problem: (error as Error).message })];
  }
}

/** The checks for which the notary knows more than its folder: schedules, reasons, its zone, and unsaved state. */
const betterKnownChecks = new Set([
  "backup",
  "backup-disk",
  "restore",
  "audit",
  "notices",
  "witnesses",
  "tokens",
  "guards",
]);

/** Returns `local` with the results of the running notary. @param own the data folder, and the origin of its log */
async function diagnoseRunningNotary(
  url: string,
  timeoutMs: number,
  local: readonly Diagnosis[],
  own?: { readonly origin: string; readonly folder: DataFolder },
): Promise<Diagnosis[]> {
  const client = createNotaryClient({ url, timeout: timeoutMs });
  const withFailure = (message: string, cure = "Start the notary, or name its address with --server."): Diagnosis[] => [
    ...local,
    { check: "notary", result: "fail", message, cure },
  ];
  const status = await client.status().catch((error: Error) => error);
  if (isAttestryError(status) && status.data["certificate"] !== undefined)
    return withFailure(
      status.message,
      "Renew or replace the TLS certificate at that address (docs/operate/operate.md#renew-the-tls-certificate).",
    );
  if (isAttestryError(status) && status.code === "UNSUPPORTED_SERVER")
    return withFailure(status.message, "Upgrade the server (docs/operate/upgrade.md).");
  if (status instanceof Error) return withFailure(status.message);
  if (own !== undefined && own.origin !== status.origin)
    return withFailure(`${url} serves another log: ${status.origin}.`);
  const subject = { status, now: Date.now() / 1000, checkReady: () => client.checkReady() };
  const made = [...local, ...(await runChecks(statusChecks, subject))];
  const fetched = own === undefined ? [] : await fetchItems(url, timeoutMs, own.folder);
  const madeChecks = new Set([folderChecks, storageChecks, statusChecks].flatMap((checks) => Object.keys(checks)));
  const added = fetched.filter(({ check }) => !madeChecks.has(check) || betterKnownChecks.has(check));
  // If the notary did not answer, what its folder shows is not enough for these checks to pass.
  const isUnanswered = fetched.some(({ check, code }) => check === "checklist" && code === "not-checked");
  const confirmed = made.map((item) =>
    isUnanswered && item.result === "pass" && betterKnownChecks.has(item.check)
      ? toCheckItem(item.check, { code: "not-checked", problem: "The notary did not answer." })
      : item,
  );
  const listed = [...confirmed.filter(({ check }) => !added.some((item) => item.check === check)), ...added];
  const knownChecks = new Set([...listed, ...fetched].map(({ check }) => check));
  const probed = await runProbes({ url, version: status.version, timeoutMs, knownChecks });
  const isRepeated = ({ check, message }: Diagnosis): boolean =>
    listed.some((item) => item.check === check && item.message === message);
  return [...listed, ...probed.filter((diagnosis) => !isRepeated(diagnosis))];
}

/** The notary answers its own folder's token. */
async function fetchItems(
  url: string,
  timeoutMs: number,
  { folder, adminToken }: DataFolder,
): Promise<readonly Diagnosis[]> {
  try {
    if (!url.startsWith("https:") && !isLoopback(new URL(url).hostname.replace(/[[\]]/g, "")))
      throw new Error("The administrator's token is not sent over plain HTTP. Name a local or an https address.");
    if ((await matchOwnNotary(folder, url)) === undefined)
      throw new Error(
        `admin.token goes only to the notary that has noted its address in ${folder}, and ${url} is not that address.`,
      );
    const token = readFileSync(adminToken, "utf8").trim();
    return (
      await createAccessClient({ url, token, fetch: createAdminTokenFetch(folder, url), timeout: timeoutMs }).checks()
    ).items;
  } catch (error) {
    if (isAttestryError(error) && error.code.startsWith("UNAVAILABLE_"))
      return [toCheckItem("checklist", { code: "not-checked", problem: error.message })];
    return [{ check: "checklist", result: "unknown", message: `Not checked: ${(error as Error).message}` }];
  }
}
