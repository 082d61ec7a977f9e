/**
 * Marks responses that may be out of date. If the notary may lack entries of its log, or steps of a register's ledger,
 * each affected response says so, and no extract is reported as current.
 */
import { AttestryError } from "@attestry/core";
import type { Notary } from "@attestry/notary/internal/notary";
import { setBehindHeader } from "@attestry/notary/internal/routes";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Registers } from "../registers.ts";
import { accountViewerOf, hasKeyProof } from "./request-viewer.ts";

export interface StalenessDeps {
  readonly notary: Pick<Notary, "checkBehind">;
  readonly registers: Pick<Registers, "findLedgerStaleReason" | "mayHideDamage">;
}

interface Params {
  readonly register?: string;
  readonly number?: unknown;
}

/** Why a register's lists and searches may lack something. */
export async function findListStaleReason(
  { notary, registers }: StalenessDeps,
  register?: string,
): Promise<string | undefined> {
  return (
    (await notary.checkBehind()) ?? (register === undefined ? undefined : registers.findLedgerStaleReason(register))
  );
}

/** Sets the header `x-attestry-behind`, and adds `staleReason` to the JSON responses whose schema has it. */
export function addStaleResponseHook(app: FastifyInstance, deps: StalenessDeps): void {
  app.addHook("preSerialization", async ({ method, params }, reply, response: object) => {
    if (method !== "GET" || reply.statusCode !== 200) return response; // writes fail anyway if the log lacks entries
    const { register, number } = params as Params;
    // A response about one record reports that record's own state on the ledger, so the whole register is not checked.
    const staleReason = await findListStaleReason(deps, number === undefined ? register : undefined);
    if (staleReason === undefined) return response;
    setBehindHeader(reply, staleReason);
    const isCurrent = "standing" in response && response.standing === "current";
    return { ...response, behind: staleReason, ...(isCurrent && { standing: "unknown" }) };
  });
}

/** The error to send instead of "not found" when the notary may be behind or the register damaged, and so cannot be sure. */
export async function findAbsenceError(
  deps: StalenessDeps,
  request: FastifyRequest,
): Promise<AttestryError | undefined> {
  const { method } = request;
  const { register } = request.params as Params;
  const hasKey = method === "POST" || hasKeyProof(request); // such a body may have a signature
  if (register !== undefined && deps.registers.mayHideDamage(register, { ...accountViewerOf(request), hasKey }))
    return new AttestryError("UNAVAILABLE_MISMATCH");
  if (method !== "GET") return undefined;
  const staleReason = await findListStaleReason(deps, register);
  return staleReason
    ? new AttestryError("UNAVAILABLE_LOG", `${staleReason} It cannot tell whether that exists.`)
    : undefined;
}
