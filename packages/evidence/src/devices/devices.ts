/**
 * Devices that record for an agency. An administrator issues a code; the device presents it, has its key enrolled, and
 * gets a token, so nobody has to transport keys.
 */

import { AttestryError, encodeBase64Url, keyThumbprint, type PublicKey } from "@attestry/core";
import type { DeviceReport, DeviceRun } from "@attestry/core/client";
import { createLock } from "@attestry/core/lock";
import {
  type Credential,
  createAbsentPrincipal,
  generateSecret,
  hashSecret,
  type Principal,
  refusalOf,
  signInMethodOf,
} from "@attestry/notary/internal/access";
import { type AccessControl, checkNoLookAlike, enrollmentCodeTtlSeconds } from "@attestry/notary/internal/access-store";
import type { Issuers } from "@attestry/notary/internal/log";
import type { SealedNotes } from "@attestry/notary/internal/peers";
import type { Logger } from "pino";
import { type DeviceFacts, type DeviceHealth, judgeDevice } from "./device-health.ts";
import { loadDeviceReports } from "./device-reports.ts";
import { createStatedSilences, type MaxSilence } from "./stated-silences.ts";

export interface Device extends DeviceFacts {
  readonly credential: Pick<Credential, "name" | "addedAt" | "revokedAt">;
  /** Set if it was added, and has never used its code. Its times are then those of the code. */
  readonly isUnenrolled?: true;
  /** Undefined if it is revoked. */
  readonly health: DeviceHealth | undefined;
}

export interface Devices {
  /** @throws CONFLICT_EXISTS when a device or token of that name exists */
  invite(
    principal: Principal,
    name: string,
    maxSilence?: MaxSilence,
  ): Promise<{ readonly code: string; readonly expiresAt: number }>;
  /** @throws POLICY_UNAUTHORISED for an invalid code, CONFLICT_EXISTS for a key that is enrolled under another name */
  enroll(code: string, key: PublicKey): Promise<{ readonly name: string; readonly token: string }>;
  report(principal: Principal, report: DeviceReport, run: DeviceRun): Promise<void>;
  /** Logs how long the device may be silent before the checks warn. @throws NOT_FOUND */
  setMaxSilence(principal: Principal, name: string, maxSilence: MaxSilence): Promise<void>;
  /** The devices, in the order in which they were enrolled, and then those that are overdue to enroll. */
  list(): Promise<readonly Device[]>;
  /** The newest device with this name, even if it is revoked. */
  find(name: string): Promise<Device | undefined>;
  close(): Promise<void>;
}

/** Starts every enrollment code, so that no code begins with a dash, which a command would take for an option. */
const codePrefix = "atd_";

/** The notaries of a database may have slightly different clocks. */
const maxClockSkewSeconds = 60;

export interface DevicesDeps {
  readonly access: Pick<AccessControl, "actions" | "credentials" | "enrollment" | "invitations" | "principals">;
  readonly issuers: Issuers;
  /** The file of the devices' last reports. */
  readonly reportsPath: string;
  /** The rows that the notaries of a database share. */
  readonly sharedNotes?: SealedNotes | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Pick<Logger, "error">;
}

export function loadDevices({ access, issuers, reportsPath, sharedNotes, now, logger }: DevicesDeps): Devices {
  const { actions, credentials, enrollment, invitations, principals } = access;
  const lock = createLock();
  const reports = loadDeviceReports(reportsPath, sharedNotes, logger);
  const silences = createStatedSilences(actions);

  async function checkNameIsFree(name: string): Promise<void> {
    const lookAlikes = await credentials.findLookAlikes(name);
    if (lookAlikes.some((credential) => credential.name === name))
      throw new AttestryError("CONFLICT_EXISTS", `"${name}" is in use. Revoke it first, or choose another name.`);
    checkNoLookAlike(name, lookAlikes);
  }

  async function toDevices(candidates: readonly Credential[]): Promise<Device[]> {
    const devices = candidates.filter(({ roles }) => roles.includes("device"));
    if (devices.length === 0) return [];
    const [reportByName, { secondsById }] = await Promise.all([reports.list(), silences.read()]);
    return devices.map((credential) => {
      const { id, name, addedAt: enrolledAt, lastUsedAt = 0, revokedAt } = credential;
      const received = reportByName.get(name);
      // An earlier report is that of a revoked device with the same name.
      const lastReport = revokedAt === undefined && (received?.at ?? 0) >= enrolledAt ? received : undefined;
      // The log does not vouch for a token's last use, so a time to come must not hide a silence.
      const usedAt = lastUsedAt > now() + maxClockSkewSeconds ? 0 : lastUsedAt;
      const lastSeenAt = Math.max(lastReport?.at ?? 0, usedAt) || undefined;
      const facts = { enrolledAt, lastSeenAt, lastReport, statedSilenceSeconds: secondsById.get(id) };
      return { ...facts, credential, health: revokedAt === undefined ? judgeDevice(facts, now()) : undefined };
    });
  }

  /** The devices whose codes have expired unused, and that may not be silent for any longer. */
  async function listOverdueToEnroll(): Promise<Device[]> {
    const { unenrolledByName } = await silences.read();
    return [...unenrolledByName].flatMap(([name, { addedAt, seconds }]) => {
      const facts = {
        enrolledAt: addedAt,
        lastSeenAt: undefined,
        lastReport: undefined,
        statedSilenceSeconds: seconds,
      };
      const isOverdue = now() >= addedAt + enrollmentCodeTtlSeconds && judgeDevice(facts, now()) === "silent";
      const credential = { name, addedAt, revokedAt: undefined };
      return isOverdue ? [{ ...facts, credential, isUnenrolled: true, health: "silent" }] : [];
    });
  }

  return {
    async invite(principal, name, maxSilence = "default") {
      await checkNameIsFree(name);
      const secret = generateSecret();
      const key = hashSecret(secret);
      const expiresAt = now() + enrollmentCodeTtlSeconds;
      const inviter = { inviterName: principal.name, inviterKind: signInMethodOf(principal.kind) };
      await actions.record(principal, "device-invited", { name, maxSilence }, { key });
      await invitations.add({ key, name, ...inviter, expiresAt }, now());
      return { code: codePrefix + secret, expiresAt };
    },
    enroll: (code, key) =>
      lock.run(async () => {
        const secretHash = hashSecret(code.replace(codePrefix, ""));
        const invitation = await invitations.find(secretHash);
        if (invitation === undefined) throw invalidCodeError();
        await principals.checkMayAct({ kind: "enrollment-code", id: secretHash });
        const { name, inviterName, inviterKind } = invitation;
        const principal = createAbsentPrincipal(inviterName, inviterKind);
        const id = encodeBase64Url(keyThumbprint(key));
        await issuers.catchUp();
        const existingIssuer = issuers.find(id);
        if (existingIssuer !== undefined && (existingIssuer.revoked !== undefined || existingIssuer.issuer !== name))
          throw new AttestryError("CONFLICT_EXISTS", "The device's key was enrolled before. Generate a new key.");
        if (!(await invitations.remove(invitation))) throw invalidCodeError();
        const { token } = await credentials.add(principal, { name, roles: ["device"] }, invitation);
        await enrollment.addKey(principal, key, name);
        return { name, token: token as string };
      }),
    report: ({ name }, report, run) => reports.add(name, { report, run, at: now() }),
    async setMaxSilence(principal, name, maxSilence) {
      const device = (await credentials.findLookAlikes(name)).find(
        (credential) => credential.name === name && credential.roles.includes("device"),
      );
      if (device === undefined && !(await silences.read()).unenrolledByName.has(name))
        throw new AttestryError("NOT_FOUND", `No device is enrolled as "${name}".`);
      await silences.set(principal, device?.id ?? null, name, maxSilence);
    },
    close: reports.close,
    list: async () => [...(await toDevices(await credentials.list())), ...(await listOverdueToEnroll())],
    async find(name) {
      const findAmong = async (candidates: readonly Credential[]): Promise<Device | undefined> =>
        (await toDevices(candidates)).findLast(({ credential }) => credential.name === name);
      return (await findAmong(await credentials.findLookAlikes(name))) ?? findAmong(await credentials.list());
    },
  };
}

function invalidCodeError(): AttestryError {
  return refusalOf("enrollment-code", "device code");
}
