/** Recording devices: enrollment codes, status reports, and the device list. */

import { AttestryError, decodeBase64Url, parseCoseKey } from "@attestry/core";
import { type DeviceState, tokenName } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { secondsPerDay } from "@attestry/core/internal/units";
import { principalOf } from "@attestry/notary/internal/access";
import { commonLimits, defineResource, forbidCaching } from "@attestry/platform/internal/http";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { VaultRouteContext } from "@attestry/vault/internal/routes";
import { buildDeviceClassFact, readDeviceClass, retentionEndFor } from "@attestry/vault/internal/vault";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Type } from "typebox";
import { trackDeviceErasures } from "./device-erasures.ts";
import { deviceHealths, maxProblems, maxSilenceSecondsOf } from "./device-health.ts";
import type { Device, Devices } from "./devices.ts";

export interface DeviceRouteContext extends VaultRouteContext {
  readonly devices?: Devices | undefined;
}

const strict = { additionalProperties: false } as const;
const nameSchema = Type.String({ pattern: tokenName.pattern, description: tokenName.description });
const timeSchema = Type.String({ maxLength: 40, description: "ISO 8601, e.g. 2026-11-22T10:00:00Z" });
const recordClassSchema = Type.String({
  minLength: 1,
  maxLength: 512,
  description: "The class of everything that it stores",
});
const countSchema = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });

const reportSchema = defineResource(
  "DeviceReport",
  "What a device says of itself, with the time by its own clock",
  {
    time: timeSchema,
    problems: Type.Array(Type.String({ maxLength: 500 }), { maxItems: maxProblems }),
    sources: countSchema,
    recording: { ...countSchema, description: "How many of the sources record" },
    waiting: { ...countSchema, description: "Segments that are not registered yet" },
    waitedFor: { ...countSchema, description: "Seconds for which the oldest of them has waited" },
    uploads: { ...countSchema, description: "Recordings that are not in the vault yet" },
    uploadBytes: countSchema,
    diskFree: { ...countSchema, description: "Bytes" },
    diskSize: { ...countSchema, description: "Bytes" },
  },
  strict,
);
/** The query of a report. */
const runSchema = Type.Object({
  runningFor: Type.Optional({ ...countSchema, description: "Seconds since the recorder started" }),
  problemsFor: Type.Optional({ ...countSchema, description: "Seconds for which it has reported problems" }),
  isStopping: Type.Optional(Type.Boolean({ description: "Whether this is its last report before a clean stop" })),
});
const maxSilenceSchema = Type.Union(
  [Type.Integer({ minimum: 300, maximum: 366 * secondsPerDay }), Type.Literal("unlimited"), Type.Literal("default")],
  { description: "Seconds, from 5 minutes to 366 days. The default is at most 7 days" },
);
const deviceSchema = defineResource("DeviceState", "A device, with its last report", {
  name: nameSchema,
  enrolledAt: timeSchema,
  isUnenrolled: Type.Optional(
    Type.Boolean({ description: "Present if its code expired unused. Then enrolledAt is when it was added" }),
  ),
  lastSeen: Type.Optional(timeSchema),
  revokedAt: Type.Optional(timeSchema),
  recordClass: Type.Optional(recordClassSchema),
  health: Type.Optional(
    Type.Enum(deviceHealths, { description: "The checks warn of failing and silent. Absent if it is revoked" }),
  ),
  maxSilence: Type.Optional({
    ...countSchema,
    description: "Seconds after its last contact at which it counts as silent. Absent if it never does",
  }),
  isSilenceStated: Type.Optional(Type.Boolean({ description: "Present if an administrator has chosen that limit" })),
  report: Type.Optional(reportSchema),
  clockAhead: Type.Optional(
    Type.Integer({ description: "Seconds by which its clock was ahead of the notary's; negative if behind" }),
  ),
});
const codeSchema = defineResource("DeviceCode", "A code that enrolls one device, once", {
  name: nameSchema,
  code: Type.String(),
  expiresAt: timeSchema,
});
const enrolledSchema = defineResource("EnrolledDevice", "The token lets the device store recordings and send reports", {
  name: nameSchema,
  token: Type.String(),
});
const erasurePageSchema = defineResource(
  "DeviceErasurePage",
  "Some of a device's erased uploads, in the order of erasure",
  {
    ids: Type.Array(Type.String()),
    cursor: Type.Optional(Type.String({ description: "Pass it as after. Absent if the page is empty" })),
  },
);

export async function deviceRoutes(
  app: FastifyInstance,
  { access, devices, vault }: DeviceRouteContext,
): Promise<void> {
  if (access === undefined || devices === undefined) return;
  forbidCaching(app);
  const getRecordClasses = () => vault?.recordClasses() ?? new Map();

  const setClass = async (request: FastifyRequest, name: string, recordClass: string | undefined): Promise<void> => {
    if (recordClass !== undefined) retentionEndFor(getRecordClasses(), recordClass, 0); // refuses a class that does not exist
    const fact = await buildDeviceClassFact(access.notaryIssuer.notaryState, name, recordClass);
    const facts = { name, ...(recordClass !== undefined && { recordClass }) };
    if (fact)
      await access.actions.perform(principalOf(request), { action: "device-class-set", facts, statedFacts: [fact] });
  };
  const describeDevice = async (device: Device): Promise<DeviceState> => {
    const classPromise = readDeviceClass(access.notaryIssuer.notaryState, device.credential.name, getRecordClasses());
    // The administrator needs this list to give the device another class.
    const recordClass = await classPromise.catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined));
    return { ...toDeviceJson(device), ...(recordClass !== undefined && { recordClass }) };
  };

  app.get("/v1/devices", {
    config: { permission: "device:read" },
    schema: {
      summary: "List recording devices and their status",
      response: { 200: Type.Object({ devices: Type.Array(deviceSchema) }) },
    },
    handler: async () => ({ devices: await Array.fromAsync(await devices.list(), describeDevice) }),
  });

  app.post("/v1/devices/codes", {
    config: { permission: "access:manage" },
    schema: {
      summary: "Create a one-time enrollment code for a device, valid for a day",
      body: Type.Object(
        {
          name: nameSchema,
          recordClass: Type.Optional(recordClassSchema),
          maxSilence: Type.Optional(maxSilenceSchema),
        },
        strict,
      ),
      response: { 200: codeSchema },
    },
    async handler(request) {
      const { name, recordClass, maxSilence } = request.body;
      const { code, expiresAt } = await devices.invite(principalOf(request), name, maxSilence);
      await setClass(request, name, recordClass);
      return { name, code, expiresAt: toIsoTime(expiresAt) };
    },
  });

  app.post("/v1/devices/class", {
    config: { permission: "vault:manage" },
    schema: {
      operationId: "setDeviceClass",
      summary: "Give a device the record class of what it stores from now on",
      body: Type.Object({ name: nameSchema, recordClass: recordClassSchema }, strict),
      response: { 200: deviceSchema },
    },
    async handler(request) {
      const { name, recordClass } = request.body;
      const device = await devices.find(name);
      if (device === undefined) throw new AttestryError("NOT_FOUND", `No device is enrolled as "${name}".`);
      await setClass(request, name, recordClass);
      return describeDevice(device);
    },
  });

  app.post("/v1/devices", {
    config: { limit: commonLimits.small, whileClosed: "served-once-access-confirmed" },
    schema: {
      summary: "Enroll a device's key with a code",
      description: "The response contains the device's token, which is not shown again.",
      body: Type.Object(
        {
          code: Type.String({ maxLength: 100 }),
          key: Type.String({ maxLength: 8192, description: "COSE_Key, base64url" }),
        },
        strict,
      ),
      response: { 200: enrolledSchema },
    },
    handler: (request) => devices.enroll(request.body.code, parseCoseKey(decodeBase64Url(request.body.key))),
  });

  app.post("/v1/devices/silence", {
    config: { permission: "access:manage" },
    schema: {
      operationId: "setDeviceSilence",
      summary: "Say how long a device may be silent before the checks warn",
      body: Type.Object({ name: nameSchema, maxSilence: maxSilenceSchema }, strict),
      response: { 200: Type.Object({}) },
    },
    async handler(request) {
      await devices.setMaxSilence(principalOf(request), request.body.name, request.body.maxSilence);
      return {};
    },
  });

  app.post("/v1/devices/report", {
    config: { permission: "device:report" },
    schema: {
      summary: "Report this device's status",
      querystring: runSchema,
      body: reportSchema,
      response: { 200: Type.Object({}) },
    },
    async handler(request) {
      await devices.report(principalOf(request), request.body, request.query);
      return {};
    },
  });

  const erasures = trackDeviceErasures(access, vault, app.log);
  app.get("/v1/devices/erasures", {
    config: { permission: "device:report" },
    schema: {
      operationId: "listDeviceErasures",
      summary: "List this device's uploads that were erased",
      description: "With a cursor that the notary does not know, as after a restore, the list begins again.",
      querystring: Type.Object({ after: Type.Optional(Type.String({ maxLength: 64 })) }),
      response: { 200: erasurePageSchema },
    },
    handler: (request) => erasures.list(principalOf(request).name, request.query.after),
  });
}

function toDeviceJson(device: Device): DeviceState {
  const { credential, lastReport, lastSeenAt, health, statedSilenceSeconds, isUnenrolled } = device;
  const { name, addedAt, revokedAt } = credential;
  const maxSilence = maxSilenceSecondsOf(device);
  const deviceTimeMs = lastReport === undefined ? Number.NaN : Date.parse(lastReport.report.time);
  return {
    name,
    enrolledAt: toIsoTime(addedAt),
    ...(isUnenrolled && { isUnenrolled }),
    ...(lastSeenAt !== undefined && { lastSeen: toIsoTime(lastSeenAt) }),
    ...(health !== undefined && { health }),
    ...(health !== undefined && Number.isFinite(maxSilence) && { maxSilence }),
    ...(statedSilenceSeconds !== undefined && { isSilenceStated: true }),
    ...(revokedAt !== undefined && { revokedAt: toIsoTime(revokedAt) }),
    ...(lastReport !== undefined && { report: lastReport.report }),
    ...(lastReport !== undefined &&
      !Number.isNaN(deviceTimeMs) && { clockAhead: Math.round(deviceTimeMs / 1000 - lastReport.at) }),
  };
}
