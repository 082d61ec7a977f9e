/** The list of checks, the part of it with which Administration opens, and the note that a fingerprint was announced. */
import { AttestryError } from "@attestry/core";
import type { Checklist } from "@attestry/core/client";
import { principalOf } from "@attestry/notary/internal/access";
import { readTrustDraft, recordPublication, trustFilePath } from "@attestry/notary/internal/access-store";
import { defineResource, forbidCaching, oneOf } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { type CheckItem, definitionByCode } from "../checks/finding.ts";
import type { RouteContext } from "./route-context.ts";
import { omissionSchema } from "./trust-routes.ts";

const config = { permission: "access:manage" } as const;

/** What an office needs before it goes live. The trust file names the witnesses, so it comes after them. */
const checklistChecks = [
  ...["name", "time-zone", "https", "staff", "admins", "token-owners", "officers", "recovery"],
  ...["time-stamps", "witnesses", "notices", "backup", "trust-file", "restore"],
];
const codes = Object.keys(definitionByCode);
const checklistCodePattern =
  /^(not-checked|(name|zone|https|staff|admins|owners|officers|recovery|outside-time|witness|notices|backup|trust|restore)-)/;

const findingProperties = {
  result: oneOf(["pass", "warn", "fail", "unknown"]),
  about: Type.Optional(Type.String({ description: "The name, address, register or witness that is meant" })),
  names: Type.Optional(Type.Array(Type.String(), { description: "Offices, providers, channels or files" })),
  count: Type.Optional(Type.Integer()),
  time: Type.Optional(Type.String()),
  problem: Type.Optional(Type.String({ description: "An error's own message" })),
};
const itemSchema = defineResource("ChecklistItem", "One thing that an office needs, and its state", {
  check: oneOf(checklistChecks),
  code: oneOf(codes.filter((code) => checklistCodePattern.test(code))),
  ...findingProperties,
});
const checkItemSchema = defineResource("CheckItem", "What one of the notary's checks has found", {
  check: Type.String({ description: "The check's name, as in `attestry doctor` and the metrics" }),
  code: oneOf(codes),
  ...findingProperties,
  deadline: Type.Optional(Type.String({ description: "When it expires, RFC 3339" })),
  deadlineDay: Type.Optional(Type.String({ description: "The agency's day on which it expires, like 2026-12-28" })),
  message: Type.String({ description: "The finding in English" }),
  cure: Type.Optional(Type.String({ description: "What to do, in English" })),
  failsStatusCheck: Type.Optional(
    Type.Boolean({ description: "Present if a device, guard or feed does not work, or the check could not be made" }),
  ),
});
const checklistSchema = defineResource("Checklist", "What an office needs before it goes live", {
  items: Type.Array(itemSchema),
  trustFile: Type.String({ description: "The text of the trust file, as `attestry trust new` writes it" }),
  trustOmissions: Type.Array(omissionSchema),
});
const publicationSchema = Type.Object(
  {
    fingerprint: Type.String({ pattern: "^[0-9a-f]{64}$", description: "SHA-256 of `trustFile`" }),
    address: Type.Optional(
      Type.String({
        pattern: "^https://[!-~]{1,500}$",
        description: "Where a copy is published; default: /trust.json",
      }),
    ),
  },
  { additionalProperties: false },
);

export async function checklistRoutes(app: FastifyInstance, context: RouteContext): Promise<void> {
  const { notary, access, checks } = context;
  if (access === undefined || checks === undefined) return;
  forbidCaching(app);
  const buildChecklist = async (): Promise<Omit<Checklist, "items"> & { items: CheckItem[] }> => {
    const [draft, all] = await Promise.all([readTrustDraft(notary, access), checks.list()]);
    // An office is not done with its backup while that is on the server's own disk.
    const tasks = all.map((item) => (item.code === "backup-on-own-disk" ? { ...item, check: "backup" } : item));
    const items = checklistChecks.flatMap((name) => tasks.filter(({ check }) => check === name));
    return { items, trustFile: draft.text, trustOmissions: draft.sources.omissions };
  };

  app.get("/v1/checks", {
    config,
    schema: {
      summary: "Make all of the notary's checks",
      description: "The notary also makes them by itself, and tells the people on duty.",
      response: { 200: Type.Object({ items: Type.Array(checkItemSchema) }) },
    },
    handler: async () => ({ items: await checks.list() }),
  });

  app.get("/v1/checklist", {
    config,
    schema: {
      summary: "What the office has set up, and what it still needs",
      response: { 200: checklistSchema },
    },
    handler: buildChecklist,
  });

  app.post("/v1/checklist/time-stamps", {
    config,
    schema: {
      summary: "Turn the public time stamp authorities on or off",
      description:
        "The choice is logged, and overrides the setting `publicTimeStamps`. The authorities get only hashes.",
      body: Type.Object({ on: Type.Boolean() }, { additionalProperties: false }),
      response: { 200: checklistSchema },
    },
    async handler(request) {
      if (context.timeStamps === undefined) throw new AttestryError("NOT_FOUND");
      await context.timeStamps.choose(principalOf(request), request.body.on);
      return buildChecklist();
    },
  });

  app.post("/v1/checklist/trust-file", {
    config,
    schema: {
      summary: "Record that the trust file's fingerprint has been announced",
      description: "The notary takes the administrator's word for it, and does not visit the address.",
      body: publicationSchema,
      response: { 200: checklistSchema },
    },
    async handler(request) {
      const { fingerprint, address = `${access.getOwnUrl() ?? ""}${trustFilePath}` } = request.body;
      const draft = await readTrustDraft(notary, access);
      if (fingerprint !== draft.fingerprint)
        throw new AttestryError("CONFLICT_EXISTS", "The trust file has changed. Announce its new fingerprint.");
      await recordPublication(access.actions, principalOf(request), draft, address);
      return buildChecklist();
    },
  });
}
