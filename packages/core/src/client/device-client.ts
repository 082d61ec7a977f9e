/** Recording devices: enrolls them with a code, and reports their health. */
import { encodeBase64Url } from "../bytes.ts";
import { encodeCoseKey } from "../cose/cose-key.ts";
import type { PublicKey } from "../crypto/index.ts";
import type { DeviceCode, DeviceErasurePage, DeviceReport, DeviceState, EnrolledDevice } from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getJson, getList, postJson, toSearchParams } from "./json-requests.ts";

/** What a recorder says of its present run, so that the notary can tell a shift's end from a failure. */
export interface DeviceRun {
  /** Seconds since it started. */
  readonly runningFor?: number;
  /** Seconds for which it has reported problems without a pause. */
  readonly problemsFor?: number;
  /** Whether this is its last report before a clean stop. */
  readonly isStopping?: boolean;
}

export interface DeviceClient {
  /**
   * Makes a code for a new device (role administrator).
   * @param maxSilence as for `setMaxSilence`
   * @throws CONFLICT_EXISTS when the name is in use
   */
  invite(name: string, recordClass?: string, maxSilence?: number | "unlimited" | "default"): Promise<DeviceCode>;
  /** Sets the record class of what the device stores from now on (role administrator). */
  setClass(name: string, recordClass: string): Promise<DeviceState>;
  /** Says for how many seconds the device may be silent before the checks warn (role administrator). @throws NOT_FOUND */
  setMaxSilence(name: string, maxSilence: number | "unlimited" | "default"): Promise<void>;
  /** Enrolls this device's key. It needs no token. @throws POLICY_UNAUTHORISED when the code was used or has expired */
  enrol(code: string, key: PublicKey): Promise<EnrolledDevice>;
  /** Reports the device's health. It needs the device's own token. */
  report(report: DeviceReport, run?: DeviceRun): Promise<void>;
  /** Lists the device's erased uploads. It needs the device's own token. @param after the cursor of the page before */
  listErasures(after?: string): Promise<DeviceErasurePage>;
  /** Lists the devices (role administrator or auditor). */
  list(): Promise<readonly DeviceState[]>;
}

/** @throws USAGE for an invalid address; the client's methods throw POLICY_UNAUTHORISED, POLICY_FORBIDDEN */
export function createDeviceClient(options: HttpOptions): DeviceClient {
  const send = createSend(options);
  return {
    invite: (name, recordClass, maxSilence) =>
      postJson<DeviceCode>(send, "/v1/devices/codes", { name, recordClass, maxSilence }),
    setClass: (name, recordClass) => postJson<DeviceState>(send, "/v1/devices/class", { name, recordClass }),
    enrol: (code, key) =>
      postJson<EnrolledDevice>(send, "/v1/devices", { code, key: encodeBase64Url(encodeCoseKey(key)) }),
    async setMaxSilence(name, maxSilence) {
      await postJson(send, "/v1/devices/silence", { name, maxSilence });
    },
    async report(report, run) {
      await postJson(send, `/v1/devices/report${run === undefined ? "" : `?${toSearchParams(run)}`}`, report);
    },
    listErasures: (after) => getJson(send, `/v1/devices/erasures?${toSearchParams({ after })}`, ["ids"]),
    list: () => getList(send, "/v1/devices", "devices"),
  };
}
