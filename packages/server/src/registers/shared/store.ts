/** The `RegisterStore` of databases that several notaries share: the same statements for all kinds, with kysely. */
import type { AttestryError } from "@attestry/core";
import type { Database } from "../../db/shared/database.ts";
import type { RegisterStore } from "../store.ts";
import { applicationMethods } from "./applications.ts";
import { likenessMethods, objectionMethods, orderMethods, placeMethods, proposalMethods } from "./casework.ts";
import { extractMethods } from "./extracts.ts";
import { newsMethods } from "./news.ts";
import { pendingMethods } from "./pending.ts";
import { recordMethods } from "./records.ts";
import type { Parts } from "./rows.ts";
import { secretMethods } from "./secrets.ts";
import type { Reading, RegisterKind } from "./tables.ts";
import { createSharedTurns } from "./turns.ts";
import { createWriter } from "./writer.ts";

export interface SharedRegistersOptions {
  /** For the sessions that hold turns. */
  readonly database: Database;
  /** On the same database; closing it closes that. */
  readonly db: Reading;
  readonly kind: RegisterKind;
  /** Converts the driver's errors to ours. */
  translate(error: unknown): AttestryError;
}

type Methods = Omit<RegisterStore, "location" | "isShared" | "durably" | "inTurn">;

/** Its tables must exist. */
export function sharedRegisters({ database, db, kind, translate }: SharedRegistersOptions): RegisterStore {
  const turns = createSharedTurns(database, db, kind);
  const write = createWriter({ db, begin: turns.check, doubt: turns.doubt });
  const writeAnytime = createWriter({ db, begin: async () => {}, doubt() {} });
  const methods = guarded<Methods>(
    { ...allMethods({ db, kind, write, writeAnytime }), close: () => db.destroy() },
    translate,
  );
  return {
    ...methods,
    location: "the database",
    isShared: true,
    durably: (act) => act(), // each write resolves once it is
    inTurn: turns.inTurn,
  };
}

/** The statements only; they throw the driver's own errors. */
export function allMethods(parts: Parts): Omit<Methods, "close"> {
  return {
    ...recordMethods(parts),
    ...pendingMethods(parts),
    ...secretMethods(parts),
    ...applicationMethods(parts),
    ...extractMethods(parts),
    ...objectionMethods(parts),
    ...orderMethods(parts),
    ...proposalMethods(parts),
    ...newsMethods(parts),
    ...placeMethods(parts),
    ...likenessMethods(parts),
  };
}

function guarded<T extends object>(methods: T, translate: (error: unknown) => AttestryError): T {
  const entries = Object.entries<(...args: unknown[]) => Promise<unknown>>(methods as never).map(([name, method]) => [
    name,
    async (...args: unknown[]) => {
      try {
        return await method(...args);
      } catch (error) {
        throw translate(error);
      }
    },
  ]);
  return Object.fromEntries(entries) as T;
}
