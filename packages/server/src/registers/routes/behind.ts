/**
 * A notary that may lack entries of its log, or steps of a register's ledger, says so in each answer about registers
 * that depends on them, and calls no extract current.
 */
import { AttestryError } from "@attestry/core";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Notary } from "../../notary/notary.ts";
import type { Registers } from "../registers.ts";

export interface BehindParts {
  readonly notary: Pick<Notary, "checkBehind">;
  readonly registers: Pick<Registers, "ledgerDoubt">;
}

interface Params {
  readonly register?: string;
  readonly number?: unknown;
}

/** Adds `behind` to the JSON answers whose schema has it. */
export function markWhenBehind(app: FastifyInstance, { notary, registers }: BehindParts): void {
  app.addHook("preSerialization", async ({ method, params }, { statusCode }, answer: object) => {
    if (method !== "GET" || statusCode !== 200) return answer; // writes fail anyway if the log lacks entries
    const { register, number } = params as Params;
    // The answer about one record has that record's own state on the ledger.
    const isList = register !== undefined && number === undefined;
    const behind = (await notary.checkBehind()) ?? (isList ? registers.ledgerDoubt(register) : undefined);
    if (behind === undefined) return answer;
    const isCurrent = "standing" in answer && answer.standing === "current";
    return { ...answer, behind, ...(isCurrent && { standing: "unknown" }) };
  });
}

/** The error to send instead of "not found" when the notary may be behind, and so cannot be sure. */
export async function doubtAbsence(
  { notary, registers }: BehindParts,
  { method, params }: FastifyRequest,
): Promise<AttestryError | undefined> {
  if (method !== "GET") return undefined;
  const { register } = params as Params;
  const behind = (await notary.checkBehind()) ?? (register && registers.ledgerDoubt(register));
  return behind ? new AttestryError("UNAVAILABLE_LOG", `${behind} It cannot tell whether that exists.`) : undefined;
}
