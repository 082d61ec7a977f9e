/** Names and values, encrypted, in `registers.db`. */
import { decodeHex } from "@attestry/core";
import type { Hash } from "@attestry/core/register";
import type { NewKey, SecretStore } from "../secret-store.ts";
import type { RegisterStore, Secret } from "../store.ts";
import type { AtOnce } from "./at-once.ts";
import type { Queries, Row } from "./queries.ts";

export function secretWriter({ run }: Queries): (secrets: readonly Secret[]) => void {
  const put = run("INSERT OR REPLACE INTO secrets (digest, sealed, look_up) VALUES (?, ?, ?)");
  return (secrets) => {
    for (const { digest, sealed, lookUp } of secrets) put(digest, sealed, lookUp ?? null);
  };
}

type SecretMethods = AtOnce<SecretStore & Pick<RegisterStore, "listErasures" | "purge">>;

export function secretMethods(queries: Queries): SecretMethods {
  const { get, all, run } = queries;
  const read = get("SELECT sealed FROM secrets WHERE digest = ?");
  const readApplied = get("SELECT sealed FROM applied_secrets WHERE register = ? AND number = ? AND digest = ?");
  const find = all("SELECT digest FROM secrets WHERE look_up = ?");
  const readKey = get("SELECT wrapped FROM secrets_key");
  const putKey = run("INSERT OR IGNORE INTO secrets_key (id, wrapped) VALUES (1, ?)");
  const erasures = all("SELECT body, entry FROM erasures WHERE register = ? AND record = ? ORDER BY entry");
  const purge = get("PRAGMA wal_checkpoint(TRUNCATE)");
  return {
    readSecrets(hashes, of) {
      const found = new Map<Hash, Uint8Array>();
      for (const hash of hashes) {
        const digest = decodeHex(hash);
        const row = read(digest) ?? (of && readApplied(of.register, of.number, digest));
        if (row !== undefined) found.set(hash, row["sealed"] as Uint8Array);
      }
      return found;
    },
    findSecrets: (lookUps) => lookUps.flatMap((one) => find(one).map((row) => row["digest"] as Uint8Array)),
    readKey: () => readKey()?.["wrapped"] as Uint8Array | undefined,
    putKey(wrapped) {
      putKey(wrapped);
      return readKey()?.["wrapped"] as Uint8Array;
    },
    replaceKey: (key) => queries.together(() => replaceKey(queries, key)),
    listErasures: (register, record) => erasures(register, record) as never[],
    purge: () => void purge(),
  };
}

function replaceKey(queries: Queries, { wrapped, reseal, added }: NewKey): number {
  const { all, run } = queries;
  run("UPDATE secrets_key SET wrapped = ?")(wrapped);
  let count = 0;
  for (const [table, columns] of [
    ["secrets", ["digest"]],
    ["applied_secrets", ["register", "number", "digest"]],
  ] as const) {
    const [key, given] = [`(${columns})`, `(${columns.map(() => "?")})`];
    const select = (where: string) => all(`SELECT * FROM ${table} ${where} ORDER BY ${columns} LIMIT 1000`);
    const [first, after] = [select(""), select(`WHERE ${key} > ${given}`)];
    const update = run(`UPDATE ${table} SET sealed = ?, look_up = ? WHERE ${key} = ${given}`);
    const keyOf = (row: Row | undefined) => columns.map((column) => row?.[column] ?? null);
    for (let page = first(); page.length > 0; page = after(...keyOf(page.at(-1)))) {
      for (const row of page) {
        const { sealed, lookUp } = reseal(row["digest"] as Uint8Array, row["sealed"] as Uint8Array);
        update(sealed, lookUp ?? null, ...keyOf(row));
      }
      count += page.length;
    }
  }
  secretWriter(queries)(added);
  return count;
}
