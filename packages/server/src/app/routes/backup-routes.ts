/** The notary's own backups, for administrators: their state, a backup now, and a trial of a restore. */

import { defineResource, forbidCaching } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import type { TOptional, TString } from "typebox";
import { Type } from "typebox";
import type { RouteContext } from "./route-context.ts";

const config = { permission: "access:manage" } as const;
const optionalText = (description: string): TOptional<TString> => Type.Optional(Type.String({ description }));

const stateSchema = defineResource("BackupState", "The notary's own backups, and its last trial of a restore", {
  isSetUp: Type.Boolean({ description: "Whether the settings name a place for backups" }),
  isIsolated: Type.Optional(
    Type.Boolean({ description: "Set while this copy makes no backup and sends no mail, as in a rehearsal" }),
  ),
  running: optionalText("backup or trial"),
  last: optionalText("When the last backup without a problem was made"),
  next: optionalText("When the next one is due; absent without a schedule"),
  failure: Type.Optional(Type.Object({ time: Type.String(), message: Type.String() })),
  trial: Type.Optional(
    Type.Object({
      time: Type.String(),
      snapshot: Type.Optional(Type.Integer()),
      problem: optionalText("Absent when the snapshot was restored and passed an audit"),
    }),
  ),
});

export async function backupRoutes(app: FastifyInstance, { backups }: RouteContext): Promise<void> {
  if (backups === undefined) return;
  forbidCaching(app);
  app.get("/v1/backups", {
    config,
    schema: { summary: "The state of the backups", response: { 200: stateSchema } },
    handler: () => backups.refresh().then(backups.state),
  });
  for (const [path, job, summary] of [
    ["/v1/backups", "backup", "Back up now, in the background"],
    ["/v1/backups/trial", "trial", "Restore the newest snapshot on trial and audit it, in the background"],
  ] as const)
    app.post(path, {
      config,
      schema: { summary, response: { 202: stateSchema } },
      handler: async (_request, reply) => reply.code(202).send(await backups.start(job)),
    });
}
