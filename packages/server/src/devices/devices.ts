/**
 * Devices that record for an agency. An administrator issues a code; the device presents it, has its key enrolled, and
 * gets a token, so nobody has to transport keys. A device's status report is kept in memory, and in a shared
 * database if there is one. Its last-seen time survives a restart, as its token's last use.
 */
import { AttestryError, encodeBase64Url, keyThumbprint, type PublicKey } from "@attestry/core";
import type { DeviceReport } from "@attestry/core/client";
import { createLock } from "@attestry/core/lock";
import type { Access } from "../access/access.ts";
import type { Principal } from "../access/roles.ts";
import { hashSecret, newSecret } from "../access/secrets.ts";
import type { Credential } from "../access/store.ts";
import type { Issuers } from "../log/issuers/issuers.ts";
import type { SealedRows } from "../peers/sealed-rows.ts";

export interface Device {
  readonly credential: Credential;
  /** The device's last status report, and when it arrived: whole seconds of Unix time. */
  readonly said: { readonly report: DeviceReport; readonly at: number } | undefined;
}

export interface Devices {
  /** @throws CONFLICT_EXISTS when a device or token of that name exists */
  invite(who: Principal, name: string): Promise<{ readonly code: string; readonly expiresAt: number }>;
  /** @throws POLICY_UNAUTHORISED for an invalid code, CONFLICT_EXISTS for a key that is enrolled under another name */
  enrol(code: string, key: PublicKey): Promise<{ readonly name: string; readonly token: string }>;
  report(who: Principal, report: DeviceReport): Promise<void>;
  /** The devices, in the order in which they were enrolled. */
  list(): Promise<readonly Device[]>;
}

/** Seconds for which an enrollment code is valid: long enough for a technician to take it to the device. */
const lifetime = 24 * 3600;
/** Starts every enrollment code, so that no code begins with a dash, which a command would take for an option. */
const prefix = "atd_";

const noteOf = (name: string): string => `device ${name}`;

export interface DevicesParts {
  readonly access: Pick<Access, "credentials" | "enrollment" | "invitations">;
  readonly issuers: Issuers;
  /** The rows that the notaries of a database share. */
  readonly notes?: SealedRows | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

export function createDevices({ access, issuers, notes, now }: DevicesParts): Devices {
  const { credentials, enrollment, invitations } = access;
  const lock = createLock();
  const said = new Map<string, Device["said"]>();

  async function checkFree(name: string): Promise<void> {
    const isTaken = (await credentials.list()).some((one) => one.name === name && one.revokedAt === undefined);
    if (isTaken)
      throw new AttestryError("CONFLICT_EXISTS", `"${name}" is in use. Revoke it first, or choose another name.`);
  }

  return {
    async invite(who, name) {
      await checkFree(name);
      const secret = newSecret();
      const expiresAt = now() + lifetime;
      await invitations.add({ key: hashSecret(secret), name, by: who.name, as: who.kind, expiresAt }, now());
      return { code: prefix + secret, expiresAt };
    },
    enrol: (code, key) =>
      lock.run(async () => {
        const secret = hashSecret(code.replace(prefix, ""));
        const invited = await invitations.find(secret);
        if (invited === undefined || invited.expiresAt <= now()) throw usedBefore();
        const { name, by, as } = invited;
        const who: Principal = { name: by, kind: as, roles: new Set() };
        const id = encodeBase64Url(keyThumbprint(key));
        await issuers.catchUp();
        const known = issuers.find(id);
        if (known !== undefined && (known.revoked !== undefined || known.issuer !== name))
          throw new AttestryError("CONFLICT_EXISTS", "The device's key was enrolled before. Generate a new key.");
        if (!(await invitations.remove(invited))) throw usedBefore();
        const { token } = await credentials.add(who, { name, roles: ["device"] }, invited);
        await enrollment.addKey(who, key, name);
        return { name, token: token as string };
      }),
    async report({ name }, report) {
      said.set(name, { report, at: now() });
      await notes?.write(noteOf(name), said.get(name));
    },
    async list() {
      const devices = (await credentials.list()).filter(({ roles }) => roles.includes("device"));
      const shared = await notes?.list<Device["said"]>(noteOf(""));
      return devices.map((credential) => {
        const [own, noted] = [said.get(credential.name), shared?.get(noteOf(credential.name))];
        const last = (own?.at ?? 0) > (noted?.at ?? 0) ? own : noted;
        return { credential, said: credential.revokedAt === undefined ? last : undefined };
      });
    },
  };
}

function usedBefore(): AttestryError {
  const message = "This code was used before, or has run out. Ask an administrator for a new one.";
  return new AttestryError("POLICY_UNAUTHORISED", message, { data: { why: "device code" } });
}
