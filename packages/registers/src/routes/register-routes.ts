/**
 * The routes of registers. Everybody may read what is public and sign applications. Importing and unsigned refusals
 * require a registrar, and extracts of whole records a registrar or an auditor.
 */

import { AttestryError, isAttestryError } from "@attestry/core";
import { findLostRange } from "@attestry/core/internal/register";
import { commonLimits, forbidCaching } from "@attestry/platform/internal/http";
import { authorizeRefs } from "@attestry/vault/internal/routes";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { lostNumberError } from "../records/lost-numbers.ts";
import type { Registers } from "../registers.ts";
import { recordNotFoundError } from "../store/state/register-context.ts";
import { addApplicationRoutes } from "./application-routes.ts";
import { addCaseworkRoutes } from "./casework-routes.ts";
import { addCorrectionRoutes } from "./correction-routes.ts";
import { addCounterRoutes } from "./counter-routes.ts";
import { addCourtOrderRoutes, addOrderCopyRoute } from "./court-order-routes.ts";
import { addDataRoutes } from "./data-routes.ts";
import { addMailAlertRoutes } from "./mail-alert-routes.ts";
import { addNewsRoutes } from "./news-routes.ts";
import { addOwnRecordRoutes } from "./own-record-routes.ts";
import { addProfileRoutes } from "./profile-routes.ts";
import { addRecordRoutes, addStandingRoute } from "./record-routes.ts";
import { addHistoryRoutes } from "./register-history-routes.ts";
import type { RegisterRouteContext } from "./register-route-context.ts";
import { addRegistrarRoutes } from "./registrar-routes.ts";
import { accountViewerOf } from "./request-viewer.ts";
import { addRuleRoutes } from "./rule-routes.ts";
import { addStaleResponseHook, findAbsenceError, type StalenessDeps } from "./stale-responses.ts";
import type { RecordParams } from "./value-schemas.ts";

export async function registerRoutes(app: FastifyInstance, context: RegisterRouteContext): Promise<void> {
  const { registers } = context;
  if (registers === undefined) return addRefusingRoutes(app, context.registersProblem);
  forbidCaching(app);
  const behindDeps = { notary: context.notary, registers };
  replaceErrors(app, behindDeps);
  addStaleResponseHook(app, behindDeps);
  if (context.vault !== undefined) authorizeRefs(app, context.vault);
  addRecordRoutes(app, registers, context);
  addHistoryRoutes(app, registers);
  addOwnRecordRoutes(app, registers, context);
  addApplicationRoutes(app, registers);
  if (context.vault !== undefined) await addCaseworkRoutes(app, registers, registers.createCasework(context.vault));
  const counter = context.vault && registers.createCounter(context.vault);
  if (counter !== undefined) await addCounterRoutes(app, counter, context.publicUrl);
  addOrderCopyRoute(app, registers.createCourt(context.vault), context.publicUrl);
  addStandingRoute(app, registers, counter);
  addNewsRoutes(app, registers, context);
  addMailAlertRoutes(app, registers);
  addCourtOrderRoutes(app, registers);
  addRegistrarRoutes(app, registers, context);
  addCorrectionRoutes(app, registers);
  addRuleRoutes(app, registers, context);
  addProfileRoutes(app, registers, context);
  addDataRoutes(app, registers, context);
}

/** The office cannot say that there is no record with a number that it has lost. */
async function findLostNumberError(
  registers: Registers,
  error: AttestryError,
  request: FastifyRequest,
): Promise<AttestryError | undefined> {
  const { register, number: record } = request.params as Partial<RecordParams>;
  if (
    register === undefined ||
    typeof record !== "string" ||
    error.message !== recordNotFoundError(register, record).message
  )
    return undefined;
  const range = findLostRange(await registers.listLostNumbers(register, accountViewerOf(request)), record);
  return range && lostNumberError(record, range);
}

function replaceErrors(app: FastifyInstance, behindDeps: StalenessDeps & { readonly registers: Registers }): void {
  app.setErrorHandler(async (error, request) => {
    if (isAttestryError(error) && error.code === "NOT_FOUND")
      throw (
        (await findAbsenceError(behindDeps, request)) ??
        (await findLostNumberError(behindDeps.registers, error, request)) ??
        error
      );
    // A request can run into a damaged record that its sender may not know of, so only officers and auditors are told
    // which record it is.
    const isMismatch = isAttestryError(error) && error.code === "UNAVAILABLE_MISMATCH";
    throw isMismatch && accountViewerOf(request).roles.length === 0 ? new AttestryError("UNAVAILABLE_MISMATCH") : error;
  });
}

/**
 * Refuses all register routes, for a notary without registers. If they could not be opened, no record is denied.
 * @param reason why they could not be opened
 */
function addRefusingRoutes(app: FastifyInstance, reason: string | undefined): void {
  const message = `This notary keeps no registers. ${reason ?? ""}`;
  const refuse = (code: "NOT_FOUND" | "UNAVAILABLE_STORAGE") => async (): Promise<never> => {
    throw new AttestryError(code, message, { data: { reason: message } });
  };
  const schema = { hide: true };
  const limit = commonLimits.general;
  app.get("/v1/registers", { config: { limit, whileClosed: "served" }, schema }, refuse("NOT_FOUND"));
  app.route({
    method: app.supportedMethods.filter((method) => method !== "GET" && method !== "HEAD"),
    url: "/v1/registers",
    config: { limit, whileClosed: "served-once-access-confirmed" },
    schema,
    handler: refuse("NOT_FOUND"),
  });
  app.all("/v1/registers/*", { config: { limit }, schema }, refuse(reason ? "UNAVAILABLE_STORAGE" : "NOT_FOUND"));
}
