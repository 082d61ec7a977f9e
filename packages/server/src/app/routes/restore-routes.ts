/** The review and the confirmation after a restore, for administrators (docs/operate/restore.md). */

import { AttestryError } from "@attestry/core";
import type { RestoreReview } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { DisclosureService } from "@attestry/evidence/internal/disclosure";
import { principalOf } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import { requireComplete } from "@attestry/notary/internal/map";
import { createRepeatedFact, earliestBackupTime } from "@attestry/notary/internal/notary";
import { gapSchema, takeoverSchema, toGapJson } from "@attestry/notary/internal/routes";
import { defineResource, forbidCaching } from "@attestry/platform/internal/http";
import { toIsoTime, withTimeout } from "@attestry/platform/internal/system";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { NewerCopy } from "../backup/newer-copies.ts";
import type { RouteContext } from "./route-context.ts";

const config = { permission: "access:manage" } as const;
/** How long a review waits for the backup's location, which may hang. */
const lookTimeoutMs = 10_000;

const grantSchema = defineResource("RestoredGrant", "Somebody or something that a confirmation lets in again", {
  kind: Type.Enum(["person", "token", "issuer", "link"], {
    description: "A person may be only invited. Tokens include certificates and devices. A link is a disclosure's.",
  }),
  id: Type.String(),
  name: Type.String({ description: "For a link, its recipient" }),
  roles: Type.Array(Type.String()),
  since: Type.String({ description: "ISO 8601" }),
});

const decisionSchema = defineResource("RestoreDecision", "Whether the log can go on under its name", {
  finding: Type.Enum(["unknown", "missing"], {
    description: "Why a successor must begin",
  }),
  missingEntries: Type.Optional(Type.Integer({ description: "At least this many, if that is known" })),
  sightings: Type.Array(
    Type.Object({
      kind: Type.Enum(["witness", "partner", "ledger"]),
      name: Type.String(),
      treeSize: Type.Optional(Type.Integer({ description: "The entries that it has seen; absent without an answer" })),
    }),
  ),
  treeSize: Type.Integer({ description: "The entries that this copy has" }),
  obstacle: Type.Optional(
    Type.Enum(["serve-only", "moved", "other-notaries", "database-rights"], {
      description: "Why no successor can begin now",
    }),
  ),
  problem: Type.Optional(Type.String({ description: "Why the last attempt to begin one failed" })),
});

const reviewSchema = defineResource("RestoreReview", "What an administrator must confirm after a restore", {
  closed: Type.Optional(Type.Enum(["behind", "restored", "acts-to-repeat"], { description: "As in the status" })),
  backupTime: Type.Optional(Type.String({ description: "What was done after this time must be repeated" })),
  confirmedBackupTime: Type.Optional(Type.String({ description: "The `backupTime` of the last confirmed restore" })),
  takeover: Type.Optional(takeoverSchema),
  newerBackup: Type.Optional(
    Type.Object(
      {
        location: Type.String(),
        missingEntries: Type.Integer({ description: "At least this many" }),
        time: Type.String({ description: "Of the backup's newest state, in ISO 8601" }),
      },
      { description: "Present until the takeover, if the configured backup has entries that this copy lacks" },
    ),
  ),
  decision: Type.Optional(decisionSchema),
  gap: Type.Optional(gapSchema),
  partners: Type.Optional(
    Type.Array(Type.String(), { description: "The offices that must pair again after a restore or with a successor" }),
  ),
  grants: Type.Array(grantSchema, { description: "Empty unless `closed` is restored" }),
  erasedFiles: Type.Array(Type.Object({ id: Type.String(), subject: Type.Optional(Type.String()) }), {
    description: "Stored files that are known to have been erased since",
  }),
  erasedValues: Type.Array(Type.Object({ register: Type.String(), record: Type.String() }), {
    description: "Records in which something is known to have been erased or shielded since",
  }),
});

const confirmationBody = Type.Object(
  {
    scope: Type.Enum(["access", "all"], {
      description: "access: the grants work again. all: the registers are also opened to the public.",
    }),
  },
  { additionalProperties: false },
);

export async function restoreRoutes(app: FastifyInstance, context: RouteContext): Promise<void> {
  const { notary, access, disclosureService, registers, pairings, succession, writerWatch, backups } = context;
  if (access === undefined) return;
  forbidCaching(app);
  const { restores } = notary.restrictedMode;
  const { isolation } = notary;

  /** An isolated copy first looks at the backup, and takes over if it may. */
  async function findTakeoverCode(): Promise<RestoreReview["takeover"]> {
    if (!isolation.isIsolated() || writerWatch === undefined) return isolation.getCode();
    return withTimeout(
      lookTimeoutMs,
      writerWatch.run().then(isolation.getCode),
      () => isolation.getCode() ?? "waiting",
    );
  }

  const describeReview = async (): Promise<RestoreReview> => {
    const takeover = await findTakeoverCode();
    const newerBackup = describeNewerBackup(writerWatch?.getNewerBackup());
    const decision = await succession?.assess();
    const closed = (await notary.restrictedMode.check())?.reason;
    const gap = (await notary.readGaps()).at(-1);
    const partners = ((await pairings?.list())?.pairings ?? [])
      .filter(({ state }) => state === "confirmed" || state === "active")
      .flatMap(({ organization }) => organization ?? []);
    const backupTime = earliestBackupTime(restores);
    const confirmedBackupTime = gap && backupTime === undefined ? await findConfirmedBackupTime(access) : undefined;
    const erased = restores.list().flatMap((restore) => restore.erased);
    return {
      ...(closed !== undefined && { closed }),
      ...(backupTime !== undefined && { backupTime }),
      ...(confirmedBackupTime !== undefined && { confirmedBackupTime }),
      ...(takeover !== undefined && { takeover }),
      ...(newerBackup !== undefined && { newerBackup }),
      ...(decision !== undefined && { decision }),
      ...(gap !== undefined && { gap: toGapJson(gap) }),
      ...(partners.length > 0 && { partners }),
      // Once other administrators can sign in, they must not learn who gets evidence.
      grants: closed === "restored" ? await listGrants(access, disclosureService) : [],
      erasedFiles: erased
        .filter((erasure) => "object" in erasure)
        .map(({ object, subject }) => ({ id: object, ...(subject !== undefined && { subject }) })),
      erasedValues: erased.filter((erasure) => "record" in erasure),
    };
  };

  app.get("/v1/restore", {
    config,
    schema: { summary: "What must be confirmed after a restore", response: { 200: reviewSchema } },
    handler: describeReview,
  });

  app.post("/v1/restore/decision", {
    config: { ...config, leavesRestoreUndecided: true },
    schema: {
      summary: "Begin a successor log, if this copy may lack entries",
      description:
        "The notary then starts again, and does not answer meanwhile. It has become the successor once its status has the returned origin. Safe to repeat.",
      response: { 200: Type.Object({ origin: Type.String({ description: "The name under which the log goes on" }) }) },
    },
    handler: async () => ({ origin: (await succession?.decide()) ?? notary.origin }),
  });

  app.post("/v1/restore/takeover", {
    config: { ...config, leavesRestoreUndecided: true },
    schema: {
      summary: "Say that no other copy of this notary runs",
      description:
        "A restored copy then uses the backup, partners, ledgers and mail, as soon as it is reopened. A notary whose backup another copy has taken over takes it back. Safe to repeat.",
      response: { 200: reviewSchema },
    },
    async handler(request) {
      const isClosed = !(await notary.gate.confirmMayRun({ confirmedAccess: true }));
      // A notary that only a script backs up cannot see who writes to its backup.
      const hasLocation = backups?.state().isSetUp === true;
      const mayBeReplaced =
        !hasLocation || isolation.getCode() === "replaced" || backups?.failureMessage() !== undefined;
      const takesBack = !isolation.isIsolated() && !isClosed && mayBeReplaced;
      if (!isolation.isIsolated() && !takesBack) return describeReview();
      // A closed copy's log may be paused. It takes over only after its confirmation, which is logged.
      if (!isClosed && !notary.pause.needsNewName())
        await access.actions.record(principalOf(request), "takeover-chosen", {});
      await writerWatch?.takeOver();
      if (takesBack && hasLocation) await backups?.start("backup");
      return describeReview();
    },
  });

  app.post("/v1/restore/confirmation", {
    config,
    schema: {
      summary: "Reopen a restored notary",
      description:
        "The first confirmation needs admin.token, or a session from its link. It keeps the log's name, unless a successor has begun. Safe to repeat.",
      body: confirmationBody,
      response: { 200: reviewSchema },
    },
    async handler(request) {
      // Neither a rehearsal nor a copy that is older than its backup may keep the old log.
      if (notary.pause.isUndecided()) await findTakeoverCode();
      const restrictedMode = await notary.restrictedMode.check();
      if (restrictedMode?.reason === "behind") throw restrictedMode.error;
      const scope = registers?.allRules().size === 0 ? "all" : request.body.scope;
      await notary.pause.keepOldLog();
      await registers?.numberGaps.skipLostNumbers(principalOf(request));
      for (const extension of context.extensions ?? []) await extension.noteRestore?.();
      // Only the administrator's own word says that the lost acts were repeated.
      const gaps = request.body.scope === "all" ? (await notary.readGaps()).filter((gap) => !gap.isRepeated) : [];
      const statedFacts = [...restores.prepareConfirmation(scope), ...gaps.map((gap) => createRepeatedFact(gap.index))];
      const facts = { scope, backupTime: earliestBackupTime(restores) ?? null };
      if (statedFacts.length > 0)
        await access.actions
          .perform(principalOf(request), { action: "restore-confirmed", facts, statedFacts })
          .catch(fallbackIf(hasCode("CONFLICT_EXISTS"), undefined)); // another request came first
      if (gaps.length > 0) await notary.registerRoot(); // the last root still tells verifiers and mirrors of the loss
      return describeReview();
    },
  });
}

function describeNewerBackup(copy: NewerCopy | undefined): RestoreReview["newerBackup"] {
  if (copy?.kind !== "backup" || "problem" in copy) return undefined;
  return { location: copy.location, missingEntries: copy.missingEntries, time: copy.time };
}

async function findConfirmedBackupTime({ actions }: AccessControl): Promise<string | undefined> {
  return requireComplete(await actions.listAll(), () => new AttestryError("UNAVAILABLE_MISMATCH"))
    .filter(({ action }) => action === "restore-confirmed")
    .map(({ facts }) => facts["backupTime"])
    .findLast((time) => typeof time === "string");
}

async function listGrants(
  { people, credentials, enrollment, notaryIssuer }: AccessControl,
  disclosureService: DisclosureService | undefined,
): Promise<RestoreReview["grants"]> {
  const toGrant = (
    kind: RestoreReview["grants"][number]["kind"],
    { id, name, roles = [], addedAt }: { id: string; name: string; roles?: readonly string[]; addedAt: number },
  ) => ({ kind, id, name, roles, since: toIsoTime(addedAt) });
  const staff = (await people.list()).filter(({ leftAt }) => leftAt === undefined);
  const tokens = (await credentials.list()).filter(({ revokedAt }) => revokedAt === undefined);
  const issuers = (await enrollment.list()).filter(
    ({ revoked, issuer }) => revoked === undefined && issuer !== notaryIssuer.name,
  );
  const links = (await disclosureService?.disclosures.listActive()) ?? [];
  return [
    ...staff.map((person) => toGrant("person", person)),
    ...tokens.map((token) => toGrant("token", token)),
    ...issuers.map(({ id, issuer, addedAt }) => toGrant("issuer", { id, name: issuer ?? id, addedAt })),
    ...links.map(({ id, recipient, made_at }) => toGrant("link", { id, name: recipient, addedAt: made_at })),
  ];
}
