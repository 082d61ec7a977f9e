/** What people see whose role is limited to cases: those cases' exhibits, and nothing that points beyond them. */

import { AttestryError } from "@attestry/core";
import { isHiddenFileSubject } from "@attestry/core/file-subject";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { isDisclosureOrder } from "@attestry/core/internal/orders";
import {
  can,
  normalizeCaseNumber,
  type Permission,
  permittedCaseNumbers,
  principalOf,
} from "@attestry/notary/internal/access";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { isWithinCases } from "../event-cases.ts";
import { isObjectId } from "../objects/object-store.ts";
import type { Requester } from "../papers/paper-owner.ts";
import { privateCopyNameOf, privateNameOf } from "../private-name.ts";
import type { Exhibit, Vault, VaultCase, VaultObject } from "../vault.ts";
import type { RefParams } from "./vault-schemas.ts";
import { type CustodyJson, type ObjectJson, toCustodyJson, toObjectJson, toWithheldJson } from "./vault-schemas.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    /** Whether a request with this body is also open to staff who may keep a register's paper, but not read it. */
    isKeeping?: (body: unknown) => boolean;
  }
}

/** Stands for the orders of holds that may be another case's. */
const withheldOrder = "Withheld";

const actingCaseIds = new WeakMap<FastifyRequest, string>();

/** The case for which the user acts, if their role covers only one of the exhibit's cases. */
export const actingCaseIdOf = (request: FastifyRequest): string | undefined => actingCaseIds.get(request);

export function requesterOf(request: FastifyRequest): Requester {
  const pass = request.headers["x-attestry-pass"];
  return { ...principalOf(request), pass: typeof pass === "string" ? pass : undefined };
}

/** Checks the `:ref` of this scope's routes, and narrows it to the objects that the user's cases and registers allow. */
export function authorizeRefs(app: FastifyInstance, vault: Vault): void {
  app.addHook("preHandler", async (request) => {
    const { permission } = request.routeOptions.config;
    const params = request.params as Partial<RefParams>;
    if (permission === undefined || params.ref === undefined) return;
    const requester = requesterOf(request);
    const isKeeping = isObjectId(params.ref) && request.routeOptions.config.isKeeping?.(request.body);
    if (can(requester, permission)) {
      params.ref = await vault.skipHiddenPapers(requester, permission, params.ref, isKeeping);
      return;
    }
    params.ref = (await vault.authorize(requester, permission, params.ref, isKeeping)).id;
    const [caseFile, otherCase] = filterVisibleCases(request, (await vault.readExhibit(params.ref)).cases, permission);
    if (caseFile !== undefined && otherCase === undefined) actingCaseIds.set(request, caseFile.id);
  });
}

/** The normalized numbers of the only cases in which the user has that permission; undefined if it holds in all. */
export function permittedCasesOf(
  request: FastifyRequest,
  permission: Permission = "object:read",
): string[] | undefined {
  return can(principalOf(request), permission) ? undefined : permittedCaseNumbers(principalOf(request), permission);
}

/** @throws POLICY_FORBIDDEN, whether or not the case exists */
export function checkCasePermitted(request: FastifyRequest, permission: Permission, number: string): void {
  if (permittedCasesOf(request, permission)?.includes(normalizeCaseNumber(number)) === false)
    throw new AttestryError("POLICY_FORBIDDEN");
}

export function filterVisibleCases<C extends VaultCase>(
  request: FastifyRequest,
  cases: readonly C[],
  permission?: Permission,
): C[] {
  const permittedCases = permittedCasesOf(request, permission);
  return cases.filter(({ number }) => permittedCases?.includes(normalizeCaseNumber(number)) ?? true);
}

/**
 * The custody events that the user may read, and the others as withheld.
 * @param isForOutsider keeps to one case: the only one that the user knows the exhibit in, or else none
 */
export async function describeCustody(
  vault: Vault,
  request: FastifyRequest,
  ref: string,
  isForOutsider: boolean,
): Promise<Pick<CustodyJson, "events" | "withheld">> {
  let numbers = permittedCasesOf(request, "custody:read");
  if (isForOutsider) {
    const cases = filterVisibleCases(request, (await vault.readExhibit(ref)).cases, "custody:read");
    numbers = cases.length === 1 ? cases.map(({ number }) => normalizeCaseNumber(number)) : [];
  }
  if (numbers === undefined) return { events: (await vault.readCustodyEvents(ref)).map(toCustodyJson) };
  const { shown = [], withheld } = Object.groupBy(await vault.readCustodyByCase(ref), (record) =>
    isWithinCases(record, numbers) ? "shown" : "withheld",
  );
  return { events: shown.map(toCustodyJson), ...(withheld && { withheld: withheld.map(toWithheldJson) }) };
}

/** Those of the exhibit's orders that the user may read. A disclosure's order is only its id. */
async function filterVisibleOrders(
  vault: Vault,
  request: FastifyRequest,
  id: string,
  orders: readonly string[],
): Promise<readonly string[]> {
  const numbers = permittedCasesOf(request);
  if (numbers === undefined || orders.length === 0) return orders;
  const records = await vault.readCustodyByCase(id);
  return orders.filter((order) => {
    const record = records.findLast(({ event }) => event.action === "held" && event.order === order);
    return isDisclosureOrder(order) || (record !== undefined && isWithinCases(record, numbers));
  });
}

/** The exhibit's holds as the user may see them. */
async function describeHolds(
  vault: Vault,
  request: FastifyRequest,
  { object: { id, holds }, cases, caseHolds }: Exhibit,
): Promise<{ holds: readonly string[]; caseHolds?: string[] }> {
  const ownHolds = holds.filter((order) => !caseHolds.includes(order));
  const visibleOrders = new Set([
    ...(await filterVisibleOrders(vault, request, id, ownHolds)),
    ...filterVisibleCases(request, cases).flatMap((caseFile) => caseFile.holds),
  ]);

  const visibleHolds = holds.filter((order) => visibleOrders.has(order));
  const visibleCaseHolds = caseHolds.filter((order) => visibleOrders.has(order));
  return {
    holds: visibleHolds.length < holds.length ? [...visibleHolds, withheldOrder] : holds,
    ...(visibleCaseHolds.length > 0 && { caseHolds: visibleCaseHolds }),
  };
}

/** @throws NOT_FOUND, as for an unknown order, if the hold may be another case's */
export async function checkOrderVisible(
  vault: Vault,
  request: FastifyRequest,
  id: string,
  order: string,
): Promise<void> {
  if ((await filterVisibleOrders(vault, request, id, [order])).length === 0)
    throw new AttestryError("NOT_FOUND", "The object has no hold with this order.");
}

async function readPrivateName(vault: Vault, { id, subject, state }: VaultObject): Promise<string | undefined> {
  if (state !== "whole" || !isHiddenFileSubject(subject)) return undefined;
  // A damaged label was reported. It must not keep the object from being shown or held.
  const label = await vault
    .readLabel(id)
    .catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH", "POLICY_ERASED"), undefined));
  return privateNameOf(subject, label?.file);
}

/**
 * The private names of an exhibit's objects, by their subjects. A proof is named after its file.
 * @param source what the exhibit is a redacted copy of, if the user may see that
 */
async function readPrivateNames(
  vault: Vault,
  [mainObject, ...parts]: readonly [VaultObject, ...VaultObject[]],
  source: VaultObject | undefined,
): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>();
  for (const file of [mainObject, ...parts]) {
    const name =
      file === mainObject && source !== undefined
        ? privateCopyNameOf(file.subject, (await readPrivateName(vault, source)) ?? source.subject)
        : await readPrivateName(vault, file);
    if (name !== undefined) names.set(file.subject, name).set(`${file.subject}.proof`, `${name}.proof`);
  }
  return names;
}

function maySee(vault: Vault, request: FastifyRequest, id: string, isKeeping: boolean): Promise<boolean> {
  return vault
    .authorize(requesterOf(request), "object:read", id, isKeeping)
    .then(() => true, fallbackIf(hasCode("NOT_FOUND"), false));
}

/** As `describeObject`, with those of the copies that its erasure leaves which the user may read. */
export async function describeWithCopies(
  vault: Vault,
  request: FastifyRequest,
  object: VaultObject,
): Promise<ObjectJson> {
  const found = await vault.findCopies(object.id);
  let { isComplete } = found;
  const copies: NonNullable<ObjectJson["remaining"]>["copies"][number][] = [];
  for (const copy of found.copies) {
    const isVisible = await maySee(vault, request, copy.id, false).catch(
      fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined),
    );
    isComplete &&= isVisible !== undefined;
    if (!isVisible) continue;

    const privateName = await readPrivateName(vault, copy);
    copies.push({ id: copy.id, subject: copy.subject, ...(privateName && { privateName }), relation: copy.relation });
  }
  return { ...(await describeObject(vault, request, object)), remaining: { copies, isComplete } };
}

/** The newest copy of the same original that is newer than this one, not erased, and visible to the user. */
async function findNewerCopy(vault: Vault, request: FastifyRequest, copy: Exhibit): Promise<string | undefined> {
  if (copy.sourceId === undefined) return undefined;

  // Damage to the original was reported. It must not keep the copy from being shown.
  const source = await vault.readExhibit(copy.sourceId).catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined));
  for (const id of source?.redactedCopyIds ?? []) {
    if (id === copy.object.id) break;
    if ((await vault.readObject(id)).state === "whole" && (await maySee(vault, request, id, false))) return id;
  }
  return undefined;
}

/** An object with what it has from its exhibit. */
export async function describeObject(vault: Vault, request: FastifyRequest, object: VaultObject): Promise<ObjectJson> {
  const exhibit = await vault.readExhibit(object.id);
  const { object: mainObject, parts, cases: allCases, sourceId, redactedCopyIds: releaseIds, disposalAt } = exhibit;
  const isVisible = (id: string, isKeeping = true): Promise<boolean> => maySee(vault, request, id, isKeeping);
  const releases: string[] = [];
  for (const id of releaseIds) if (await isVisible(id)) releases.push(id);
  const cases = filterVisibleCases(request, allCases).map(({ number, isOpen }) => ({ number, isOpen }));
  const isRetained = mainObject.retainUntil > Math.max(mainObject.storedAt, object.retainUntil);
  const { recordClass, retainUntil } = mainObject;
  const { holds, caseHolds } = await describeHolds(vault, request, exhibit);
  const isMain = mainObject.id === object.id;
  const source = sourceId !== undefined && (await isVisible(sourceId)) ? await vault.readObject(sourceId) : undefined;
  const newerCopy = isMain ? await findNewerCopy(vault, request, exhibit) : undefined;
  const mayReadNames = can(principalOf(request), "object:read") || (await isVisible(mainObject.id));
  const names = mayReadNames ? await readPrivateNames(vault, [mainObject, ...parts], source) : undefined;
  const nameOf = (subject: string): { privateName?: string } => {
    const privateName = names?.get(subject);
    return privateName === undefined ? {} : { privateName };
  };
  const paper = await vault.papers.read(object);
  const isWithheld = paper !== undefined && !(await isVisible(object.id, false));
  const records = paper && !isWithheld ? await vault.papers.requireOwner().listRecords(paper) : [];
  return {
    ...toObjectJson({
      ...object,
      ...(paper && { retainUntil: object.storedAt }),
      ...(object.state === "whole" && { holds, ...(isRetained && { recordClass, retainUntil }) }),
    }),
    ...(object.state === "whole" && caseHolds && { caseHolds }),
    ...(object.state === "whole" && vault.isDamaged(object.id) && { isDamaged: true }),
    ...nameOf(object.subject),
    ...(paper && { paper: { records, ...(isWithheld && { isWithheld }) } }),
    ...(!isMain && (await isVisible(mainObject.id)) && { partOf: mainObject.id }),
    ...(isMain &&
      parts.length > 0 && { parts: parts.map(({ id, subject, role }) => ({ id, subject, ...nameOf(subject), role })) }),
    ...(cases.length > 0 && { cases }),
    ...(source !== undefined && { source: source.id }),
    ...(releases.length > 0 && { releases }),
    ...(newerCopy !== undefined && { newerCopy }),
    ...(disposalAt !== undefined && { disposalAt: toIsoTime(disposalAt) }),
  };
}
