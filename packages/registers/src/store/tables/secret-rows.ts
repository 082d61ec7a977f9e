/** Rows of encrypted values, which several parts of the store write. */
import { putRows } from "@attestry/platform/internal/db";
import type { RegisterTables } from "./register-schema.ts";
import type { RegisterSql } from "./store-types.ts";
import type { EncryptedSecret } from "./stored-types.ts";

type SecretRow = RegisterTables["secrets"];

export function toSecretRow({ dialect }: RegisterSql, { digest, sealed, lookUp }: EncryptedSecret): SecretRow {
  return { digest, sealed, look_up: lookUp ?? dialect.nullBytesValue };
}

/** Inserts the rows, replacing any with the same digest, so the name of a party with a key is stored only once. */
export function putSecrets(sql: RegisterSql, rows: readonly SecretRow[]): Promise<void> {
  return putRows(sql, "secrets", ["digest"], rows);
}
