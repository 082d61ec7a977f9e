/** Shows the sender what a package would reveal, before it is made. */

import { vaultActionOf } from "@attestry/core/internal/orders";
import { principalOf } from "@attestry/notary/internal/access";
import { defineResource, type ReplyOf } from "@attestry/platform/internal/http";
import { toIsoTime } from "@attestry/platform/internal/system";
import { describeObject } from "@attestry/vault/internal/routes";
import { type AttributedRecord, isUnerased, type VaultObject } from "@attestry/vault/internal/vault";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Type } from "typebox";
import type { DisclosureDeps } from "../disclosure-deps.ts";
import { exhibitTitleOf, isRecordNumber } from "../package/exhibit-title.ts";
import { type PackageScope, readPackageScope } from "../package/package-scope.ts";
import { listRevealedNames } from "../package/revealed-names.ts";

const optionalText = Type.Optional(Type.String());

export const exhibitIdSchema = Type.String({
  pattern: "^[a-z2-7]{26}$",
  description: "An id of 26 letters and digits",
});

export const scopeFields = {
  exhibits: Type.Array(exhibitIdSchema, { minItems: 1, maxItems: 500, description: "Ids, in the order of the index" }),
  case: Type.Optional(
    Type.String({
      minLength: 1,
      maxLength: 512,
      description: "Events of other cases are withheld. Default: the one case that the exhibits share, or else none",
    }),
  ),
};

const eventSchema = defineResource(
  "PreviewedEvent",
  "A custody event. It has its texts only if the sender may read them",
  {
    entryIndex: Type.Integer(),
    time: Type.String({ description: "ISO 8601" }),
    state: Type.Enum(["shown", "undecided", "withheld"], {
      description: "undecided: it may be of another case, and is withheld unless `reveal` lists it",
    }),
    action: optionalText,
    who: optionalText,
    purpose: optionalText,
    recipient: optionalText,
    order: optionalText,
  },
);

const previewSchema = defineResource("PackagePreview", "What a package would reveal, besides its files", {
  case: optionalText,
  cases: Type.Array(Type.String(), { description: "The cases that it could be made for" }),
  exhibits: Type.Array(
    Type.Object({
      id: Type.String(),
      title: Type.String(),
      officer: optionalText,
      hasRedactedCopy: Type.Optional(
        Type.Boolean({ description: "It is an unredacted original: a redacted copy was made of the same content" }),
      ),
      files: Type.Optional(
        Type.Array(
          Type.Object({
            name: Type.String({ description: "As staff know it. A private name is not in the package" }),
            packageName: Type.String(),
          }),
          { description: "The exhibit's file, and then its sidecars" },
        ),
      ),
      names: Type.Optional(
        Type.Array(
          Type.Object({
            kind: Type.Enum(["file", "record", "signer", "original", "maker", "reason"]),
            text: Type.String(),
          }),
          { description: "The other names that its files, proofs and papers have. `original`: of a redacted copy" },
        ),
      ),
      events: Type.Array(eventSchema),
    }),
  ),
});

function toEventJson(scope: PackageScope, record: AttributedRecord): ReplyOf<typeof eventSchema> {
  const { event, entryIndex } = record;
  const outline = { entryIndex, time: toIsoTime(event.time), state: scope.stateOf(record) };
  if (!scope.isVisible(record)) return outline;
  const vaultAction = vaultActionOf(event);
  return {
    ...outline,
    action: vaultAction ?? event.action,
    who: event.who,
    purpose: event.purpose,
    ...("recipient" in event && { recipient: event.recipient }),
    ...("order" in event && !("recipient" in event) && vaultAction === undefined && { order: event.order }),
  };
}

export function addPreviewRoute(app: FastifyInstance, deps: DisclosureDeps): void {
  const { vault } = deps;
  const config = { permission: "object:export", allowsCaseScope: true } as const;

  async function previewExhibit(
    request: FastifyRequest,
    scope: PackageScope,
    id: string,
    position: number,
  ): Promise<ReplyOf<typeof previewSchema>["exhibits"][number]> {
    const { object, parts } = await vault.readExhibitToDisclose(id);
    const { notes } = await vault.readLabel(object.id);
    const files = [object, ...parts.filter(({ role }) => role === "sidecar")];
    const records = (await Array.fromAsync(files, (file) => vault.readCustodyByCase(file.id))).flat();
    const events = records.map((record) => toEventJson(scope, record));
    const title = exhibitTitleOf(object, notes?.title);

    const leavingFiles = [object, ...files.slice(1).filter(isUnerased)];
    const names = await listRevealedNames(deps, position, leavingFiles);
    const packageNames = names.filter(({ kind }) => kind === "file").map(({ text }) => text);
    const namedFiles = await Array.fromAsync(leavingFiles, async (file, index) => ({
      name: await readStaffName(request, file),
      packageName: packageNames[index] as string,
    }));
    const hasRedactedCopy = await vault.hasRedactedCopy(object);
    return {
      id: object.id,
      title,
      officer: notes?.officer || undefined,
      ...(hasRedactedCopy && { hasRedactedCopy }),
      files: namedFiles,
      names,
      events,
    };
  }

  /** The name that this user sees among the stored files. */
  async function readStaffName(request: FastifyRequest, file: VaultObject): Promise<string> {
    const { privateName } = await describeObject(vault, request, file);
    if (privateName !== undefined || isRecordNumber(file.subject)) return privateName ?? file.subject;
    return (await vault.readLabel(file.id)).file?.name ?? exhibitTitleOf(file, undefined);
  }

  app.post("/v1/packages/preview", {
    config,
    schema: {
      operationId: "previewPackage",
      summary: "See what a package or a disclosure would reveal",
      description: "It changes nothing.",
      body: Type.Object(scopeFields, { additionalProperties: false }),
      response: { 200: previewSchema },
    },
    async handler(request) {
      const ids = new Set(request.body.exhibits);
      for (const id of ids) await vault.authorize(principalOf(request), config.permission, id);
      const scope = await readPackageScope(vault, principalOf(request), request.body);
      return {
        case: scope.caseFile?.number,
        cases: scope.choices.map(({ number }) => number),
        exhibits: await Array.fromAsync(ids, (id, position) => previewExhibit(request, scope, id, position)),
      };
    },
  });
}
