/**
 * Devices that record for an agency. An administrator issues a code; the device presents it, has its key enrolled, and
 * gets a token, so nobody has to transport keys. A device's status report is kept in memory. Its last-seen time
 * survives a restart, as its token's last use.
 */
import { AttestryError, encodeBase64Url, keyThumbprint, type PublicKey } from "@attestry/core";
import type { DeviceReport } from "@attestry/core/client";
import { createLock } from "@attestry/core/lock";
import type { Access } from "../access/access.ts";
import type { Principal } from "../access/roles.ts";
import { hashSecret, newSecret } from "../access/secrets.ts";
import type { Credential } from "../access/store.ts";
import type { Issuers } from "../log/issuers/issuers.ts";

export interface Device {
  readonly credential: Credential;
  /** Its last status report, and when it arrived: whole seconds of Unix time. */
  readonly said: { readonly report: DeviceReport; readonly at: number } | undefined;
}

export interface Devices {
  /** @throws CONFLICT_EXISTS when a device or token of that name exists */
  invite(who: Principal, name: string): Promise<{ readonly code: string; readonly expiresAt: number }>;
  /** @throws POLICY_UNAUTHORISED for an invalid code, CONFLICT_EXISTS for a key that is enrolled under another name */
  enrol(code: string, key: PublicKey): Promise<{ readonly name: string; readonly token: string }>;
  report(who: Principal, report: DeviceReport): void;
  /** In the order in which they were enrolled. */
  list(): Promise<readonly Device[]>;
}

/** Seconds for which an enrollment code is valid: long enough for a technician to take it to the device. */
const lifetime = 24 * 3600;
/** The prefix ensures that no code begins with a dash, which a command would take for an option. */
const prefix = "atd_";

export interface DevicesParts {
  readonly access: Pick<Access, "credentials" | "enrollment" | "invitations">;
  readonly issuers: Issuers;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

export function createDevices({ access, issuers, now }: DevicesParts): Devices {
  const { credentials, enrollment, invitations } = access;
  const lock = createLock();
  const said = new Map<string, { readonly report: DeviceReport; readonly at: number }>();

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
        const known = issuers.find(id);
        if (known !== undefined && (known.revoked !== undefined || known.issuer !== name))
          throw new AttestryError("CONFLICT_EXISTS", "The device's key was enrolled before. Generate a new key.");
        await invitations.remove(invited);
        const { token } = await credentials.add(who, { name, roles: ["device"] }, invited);
        await enrollment.addKey(who, key, name);
        return { name, token: token as string };
      }),
    report: ({ name }, report) => void said.set(name, { report, at: now() }),
    async list() {
      const devices = (await credentials.list()).filter(({ roles }) => roles.includes("device"));
      return devices.map((credential) => {
        const last = credential.revokedAt === undefined ? said.get(credential.name) : undefined;
        return { credential, said: last };
      });
    },
  };
}

function usedBefore(): AttestryError {
  const message = "This code was used before, or has run out. Ask an administrator for a new one.";
  return new AttestryError("POLICY_UNAUTHORISED", message, { data: { why: "device code" } });
}
