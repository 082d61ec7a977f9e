/** The county's cameras, bus and drone. Each is enrolled with a key of its own, and stores what it records. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createDeviceClient, createVaultClient } from "@attestry/core/client";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { DemoContext } from "../stage/demo-context.ts";
import { characterNames, keyFileOf, loadCharacter } from "./county-people.ts";

/** What the record numbers of their recordings begin with. */
export const deviceNames = { camera: "camera-12", secondCamera: "camera-14", bus: "bus-9", drone: "drone-3" } as const;
export const evidenceClass = "evidence";

export type DeviceRole = keyof typeof deviceNames;

const deviceRoles = Object.keys(deviceNames) as DeviceRole[];
const evidenceRetentionSeconds = 7 * 365 * secondsPerDay;
const tokenFileOf = (role: DeviceRole): string => `people/${role}.token`;

export async function enrollDevices(context: DemoContext): Promise<void> {
  const connection = context.getAdminConnection();
  await createVaultClient(connection).setRecordClass({ name: evidenceClass, retention: evidenceRetentionSeconds });
  for (const role of deviceRoles) if (role !== "drone") await enrollDevice(context, role);
}

/** Does nothing for a device that has its token already. */
export async function enrollDevice(context: DemoContext, role: DeviceRole): Promise<void> {
  const tokenPath = context.resolvePath(tokenFileOf(role));
  if (existsSync(tokenPath)) return;
  const devices = createDeviceClient(context.getAdminConnection());
  const { code } = await devices.invite(characterNames[role], evidenceClass);
  const { token } = await devices.enrol(code, (await loadCharacter(context, role)).signer.publicKey);
  writeFileSync(tokenPath, `${token}\n`, { mode: 0o600 });
}

/**
 * Signs a file of `files/` as that device, writes its proof beside it, and stores both.
 * @param segment the length of a segment, as `attestry record` takes it
 */
export function recordOnDevice(context: DemoContext, role: DeviceRole, file: string, segment: string): Promise<void> {
  const deviceArgs = ["--name", deviceNames[role], "--key", keyFileOf(role), "--token-file", tokenFileOf(role)];
  return context.runOrThrow("record", file, "--segment", segment, "--out", "files", "--store", ...deviceArgs);
}

/** Each device says that it is in its dock, with nothing left to upload. A revoked one stays silent. */
export async function reportDevices(context: DemoContext): Promise<void> {
  const connection = context.getAdminConnection();
  const devices = await createDeviceClient(connection).list();
  for (const role of deviceRoles) {
    if (!devices.some(({ name, revokedAt }) => name === characterNames[role] && revokedAt === undefined)) continue;
    const token = readFileSync(context.resolvePath(tokenFileOf(role)), "utf8").trim();
    const backlog = { sources: 0, recording: 0, waiting: 0, waitedFor: 0, uploads: 0, uploadBytes: 0 };
    const report = { ...backlog, time: new Date().toISOString(), problems: [], diskFree: 58e9, diskSize: 64e9 };
    await createDeviceClient({ ...connection, token }).report(report);
  }
}
