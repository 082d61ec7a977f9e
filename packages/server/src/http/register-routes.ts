/**
 * Registers: everybody may read what is public and sign applications; importing, refusing and extracts require a
 * registrar.
 */
import { AttestryError } from "@attestry/core";
import type { FastifyInstance } from "fastify";
import type { RouteContext } from "./context.ts";
import { forbidCaching } from "./no-store.ts";
import { addRegisterApplications } from "./register-application-routes.ts";
import { addRegisterData } from "./register-data-routes.ts";
import { addRegisterDuties } from "./register-duty-routes.ts";
import { addRegisterNews } from "./register-news-routes.ts";
import { addRegisterOrders } from "./register-order-routes.ts";
import { addRegisterRecords } from "./register-record-routes.ts";
import { addRegisterRules } from "./register-rules-routes.ts";

export async function registerRoutes(app: FastifyInstance, context: RouteContext): Promise<void> {
  const { registers } = context;
  if (registers === undefined) return addRefusal(app, context.noRegisters);
  forbidCaching(app);
  addRegisterRecords(app, registers, context);
  addRegisterApplications(app, registers, context);
  addRegisterNews(app, registers, context);
  addRegisterOrders(app, registers, context);
  addRegisterDuties(app, registers, context);
  addRegisterRules(app, registers, context);
  addRegisterData(app, registers, context);
}

/** @param reason why there are none */
function addRefusal(app: FastifyInstance, reason = ""): void {
  const refuse = async (): Promise<never> => {
    const message = `This notary keeps no registers. ${reason}`;
    throw new AttestryError("NOT_FOUND", message);
  };
  app.all("/v1/registers", { schema: { hide: true } }, refuse);
  app.all("/v1/registers/*", { schema: { hide: true } }, refuse);
}
