/** Devices that record: enrolling them by a code, and how each is. */
import { encodeBase64Url } from "../bytes.ts";
import { encodeCoseKey } from "../cose/key.ts";
import type { PublicKey } from "../crypto/index.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getJson, postJson } from "./notary-client.ts";

export interface DeviceCode {
  readonly name: string;
  /** Enrolls one device, once. */
  readonly code: string;
  /** ISO 8601. */
  readonly expiresAt: string;
}

export interface EnrolledDevice {
  readonly name: string;
  /** Lets it store recordings, and say how it is. */
  readonly token: string;
}

/** What a device says of itself. */
export interface DeviceReport {
  /** ISO 8601, by its clock. */
  readonly time: string;
  /** What somebody should see to, each a sentence. */
  readonly problems: readonly string[];
  /** Sources, and how many of them record. */
  readonly sources: number;
  readonly recording: number;
  /** Segments that are not registered yet, and seconds for which the oldest has waited. */
  readonly waiting: number;
  readonly waitedFor: number;
  /** Recordings that are not in the vault yet, and their bytes. */
  readonly uploads: number;
  readonly uploadBytes: number;
  /** Bytes. */
  readonly diskFree: number;
  readonly diskSize: number;
}

export interface DeviceState {
  readonly name: string;
  readonly enrolledAt: string;
  readonly lastSeen?: string;
  readonly revokedAt?: string;
  /** The last one; left out when none came since the notary was started. */
  readonly report?: DeviceReport;
  /** Seconds by which its clock was ahead of the notary's then; behind it if negative. */
  readonly clockAhead?: number;
}

export interface DeviceClient {
  /** Makes a code for a new device (role administrator). @throws CONFLICT_EXISTS when the name is in use */
  invite(name: string): Promise<DeviceCode>;
  /** Enrolls this device's key. It takes no token. @throws POLICY_UNAUTHORISED when the code was used or has run out */
  enrol(code: string, key: PublicKey): Promise<EnrolledDevice>;
  /** With the device's own token. */
  report(report: DeviceReport): Promise<void>;
  /** Roles administrator and auditor. */
  list(): Promise<readonly DeviceState[]>;
}

/** @throws USAGE for an address that is none; every call POLICY_UNAUTHORISED, POLICY_FORBIDDEN */
export function createDeviceClient(options: HttpOptions): DeviceClient {
  const send = createSend(options);
  return {
    invite: (name) => postJson<DeviceCode>(send, "/v1/devices/codes", { name }),
    enrol: (code, key) =>
      postJson<EnrolledDevice>(send, "/v1/devices", { code, key: encodeBase64Url(encodeCoseKey(key)) }),
    async report(report) {
      await postJson(send, "/v1/devices/report", report);
    },
    list: async () => (await getJson<{ devices: DeviceState[] }>(send, "/v1/devices", ["devices"])).devices,
  };
}
