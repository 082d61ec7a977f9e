/**
 * The vault's maintenance, for administrators: record classes, keys and their rotation, and the clean-up. Nothing here
 * concerns a single object.
 */
import { isAttestryError } from "@attestry/core";
import { recordClassName } from "@attestry/core/client";
import { secondsPerDay } from "@attestry/core/internal/units";
import { type ActionFacts, type ActionName, principalOf } from "@attestry/notary/internal/access";
import { defineResource, forbidCaching } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { maxRetentionDays } from "../retention.ts";
import type { VaultRouteContext } from "./vault-route-context.ts";
import { classListSchema, strict, toClassList } from "./vault-schemas.ts";

const config = { permission: "vault:manage" } as const;
const uintSchema = Type.Integer({ minimum: 0 });

const keyStateSchema = defineResource("VaultKeys", "The vault's keys", {
  key: Type.String({ description: "The current key-encryption key" }),
  pending: Type.Integer({ description: "Data keys that are still wrapped with another key: a rotation is unfinished" }),
  rotation: Type.Object({
    state: Type.Enum(["none", "running", "done", "failed"], { type: "string" }),
    done: uintSchema,
    total: uintSchema,
    problem: Type.Optional(Type.String({ description: "A code of the error catalogue" })),
  }),
});

const classSetting = Type.Object(
  {
    name: Type.String({ ...recordClassName }),
    retention: Type.Union(
      [Type.Integer({ minimum: 0, maximum: maxRetentionDays * secondsPerDay }), Type.Literal("forever")],
      {
        description: "Minimum retention in seconds, or forever",
      },
    ),
  },
  strict,
);

const rotateBody = Type.Object(
  {
    forget: Type.Optional(
      Type.Boolean({
        description: "Delete keys that are no longer needed; data wrapped with them can never be decrypted again",
      }),
    ),
  },
  strict,
);

export async function vaultAdminRoutes(app: FastifyInstance, { vault, access }: VaultRouteContext): Promise<void> {
  if (vault === undefined) return;
  forbidCaching(app);

  app.post("/v1/record-classes", {
    config,
    schema: {
      summary: "Add a record class, or change its retention",
      description:
        "A longer retention also applies to stored records. None is kept for less time than it was stored or moved with.",
      body: classSetting,
      response: { 200: classListSchema },
    },
    async handler(request) {
      const { name, retention } = request.body;
      const previousRetention = vault.recordClasses().get(name);
      if (previousRetention !== retention) {
        const isNew = previousRetention === undefined;
        const facts = { name, retention, ...(isNew ? {} : { before: previousRetention }) };
        await access?.actions.record(principalOf(request), isNew ? "class-added" : "class-changed", facts);
        await vault.setRecordClass(name, retention);
      }
      return toClassList(vault.recordClasses());
    },
  });

  app.get("/v1/vault/keys", {
    config,
    schema: {
      summary: "The vault's keys, and the state of a rotation",
      response: { 200: keyStateSchema },
    },
    handler: () => vault.readKeyState(),
  });

  app.post("/v1/vault/keys/rotate", {
    config,
    schema: {
      summary: "Create a new key-encryption key, and wrap every data key with it",
      description:
        "Content is not re-encrypted. The rotation runs in the background; started again after an interruption, it resumes.",
      body: rotateBody,
      response: { 200: keyStateSchema },
    },
    async handler(request) {
      const forget = request.body.forget === true;
      const logAction = async (action: ActionName, facts: ActionFacts = {}): Promise<void> =>
        access?.actions.record(principalOf(request), action, { forget, ...facts });
      try {
        return await vault.rotateKeys({ forget, onBegin: () => logAction("keys-rotated") });
      } catch (error) {
        const problem = isAttestryError(error) ? error.code : "FATAL_INTERNAL";
        // Ignore a failure to record this: the caller needs the original error.
        await logAction("keys-not-rotated", { problem }).catch(() => {}); // harmless: optional
        throw error;
      }
    },
  });

  app.post("/v1/vault/sweep", {
    config,
    schema: {
      summary: "Remove abandoned uploads and data left by crashes",
      description: "The notary also does this once a day.",
      response: { 200: Type.Object({ uploads: uintSchema, orphans: uintSchema }) },
    },
    async handler(request) {
      await access?.actions.record(principalOf(request), "vault-swept", {});
      return vault.sweep();
    },
  });
}
