/**
 * Devices that record for an agency. An administrator issues a code; the device presents it, has its key enrolled, and
 * gets a token, so nobody has to transport keys. A device's status report is kept in memory, and in a shared
 * database if there is one. Its last-seen time survives a restart, as its token's last use.
 */

import { AttestryError, encodeBase64Url, keyThumbprint, type PublicKey } from "@attestry/core";
import type { DeviceReport } from "@attestry/core/client";
import { createLock } from "@attestry/core/lock";
import type { AccessControl } from "../../../access/access-control.ts";
import type { Credential } from "../../../access/access-store.ts";
import { checkNoLookAlike } from "../../../access/credential-store.ts";
import { enrollmentCodeTtlSeconds } from "../../../access/invitations.ts";
import { signInMethodOf } from "../../../access/principal.ts";
import { refusalOf } from "../../../access/principal-check.ts";
import { createAbsentPrincipal, type Principal } from "../../../access/roles.ts";
import { generateSecret, hashSecret } from "../../../access/secrets.ts";
import type { Issuers } from "../../../log/issuers/issuers.ts";
import type { SealedNotes } from "../../../notary/peers/sealed-notes.ts";

export interface Device {
  readonly credential: Credential;
  /** The device's last status report, and when it arrived: whole seconds of Unix time. */
  readonly lastReport: { readonly report: DeviceReport; readonly at: number } | undefined;
}

export interface Devices {
  /** @throws CONFLICT_EXISTS when a device or token of that name exists */
  invite(principal: Principal, name: string): Promise<{ readonly code: string; readonly expiresAt: number }>;
  /** @throws POLICY_UNAUTHORISED for an invalid code, CONFLICT_EXISTS for a key that is enrolled under another name */
  enroll(code: string, key: PublicKey): Promise<{ readonly name: string; readonly token: string }>;
  report(principal: Principal, report: DeviceReport): Promise<void>;
  /** The devices, in the order in which they were enrolled. */
  list(): Promise<readonly Device[]>;
  /** The newest device with this name, even if it is revoked. */
  find(name: string): Promise<Device | undefined>;
}

/** Starts every enrollment code, so that no code begins with a dash, which a command would take for an option. */
const codePrefix = "atd_";

const noteNameOf = (name: string): string => `device ${name}`;

export interface DevicesDeps {
  readonly access: Pick<AccessControl, "actions" | "credentials" | "enrollment" | "invitations" | "principals">;
  readonly issuers: Issuers;
  /** The rows that the notaries of a database share. */
  readonly sharedNotes?: SealedNotes | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

export function createDevices({ access, issuers, sharedNotes, now }: DevicesDeps): Devices {
  const { actions, credentials, enrollment, invitations, principals } = access;
  const lock = createLock();
  const reports = new Map<string, Device["lastReport"]>();

  async function checkNameIsFree(name: string): Promise<void> {
    const lookAlikes = await credentials.findLookAlikes(name);
    if (lookAlikes.some((credential) => credential.name === name))
      throw new AttestryError("CONFLICT_EXISTS", `"${name}" is in use. Revoke it first, or choose another name.`);
    checkNoLookAlike(name, lookAlikes);
  }

  async function toDevices(candidates: readonly Credential[]): Promise<Device[]> {
    const devices = candidates.filter(({ roles }) => roles.includes("device"));
    const sharedReports = await sharedNotes?.list<Device["lastReport"]>(noteNameOf(""));
    return devices.map((credential) => {
      const localReport = reports.get(credential.name);
      const sharedReport = sharedReports?.get(noteNameOf(credential.name));
      const newestReport = (localReport?.at ?? 0) > (sharedReport?.at ?? 0) ? localReport : sharedReport;
      return { credential, lastReport: credential.revokedAt === undefined ? newestReport : undefined };
    });
  }

  return {
    async invite(principal, name) {
      await checkNameIsFree(name);
      const secret = generateSecret();
      const key = hashSecret(secret);
      const expiresAt = now() + enrollmentCodeTtlSeconds;
      const inviter = { inviterName: principal.name, inviterKind: signInMethodOf(principal.kind) };
      await actions.record(principal, "device-invited", { name }, { key });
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
    async report({ name }, report) {
      reports.set(name, { report, at: now() });
      await sharedNotes?.write(noteNameOf(name), reports.get(name));
    },
    list: async () => toDevices(await credentials.list()),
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
