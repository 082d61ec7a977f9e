/** Items pending for the log, and their effects once registered, in `registers.db`. */
import { decodeHex } from "@attestry/core";
import { parseErasure } from "@attestry/core/register";
import type { Pending, RegisterStore } from "../store.ts";
import type { AtOnce } from "./at-once.ts";
import { derivedWriter } from "./derived.ts";
import type { Queries } from "./queries.ts";
import { secretWriter } from "./secrets.ts";

type PendingMethods = AtOnce<
  Pick<RegisterStore, "lastNumber" | "addPending" | "listPending" | "signAnew" | "settle" | "withdraw" | "putDerived">
>;

export function pendingMethods(queries: Queries): PendingMethods {
  const { get, all, run, insert, together } = queries;
  const last = get(`SELECT max(
    ifnull((SELECT max(number) FROM steps WHERE register = ?1), 0),
    ifnull((SELECT max(number) FROM applications WHERE register = ?1), 0),
    ifnull((SELECT max(number) FROM pending WHERE register = ?1 AND kind = 'step'), 0)) AS number`);
  const add = insert("INSERT INTO pending (kind, register, number, statement, body, after) VALUES (?, ?, ?, ?, ?, ?)");
  const list = all("SELECT * FROM pending ORDER BY place");
  const remove = run("DELETE FROM pending WHERE place = ?");
  const sign = run("UPDATE pending SET statement = ? WHERE place = ?");
  const putSecrets = secretWriter(queries);
  const settleOne = settler(queries);
  const putStep = derivedWriter(queries);
  return {
    lastNumber: (register) => last(register)?.["number"] as number,
    addPending(pending, secrets) {
      const added: Pending[] = [];
      together(() => {
        putSecrets(secrets);
        for (const one of pending) {
          const { kind, register, number, statement, body, after } = one;
          added.push({ ...one, place: add(kind, register, number, statement, body, JSON.stringify(after)) });
        }
      });
      return added;
    },
    listPending: () =>
      list().map((row) => ({ ...row, after: JSON.parse(row["after"] as string) }) as unknown as Pending),
    signAnew: ({ place }, statement) => sign(statement, place),
    settle: (pending, entries) =>
      together(() => {
        for (const [at, one] of pending.entries()) {
          settleOne(one, entries[at] as number);
          remove(one.place);
        }
      }),
    putDerived: (register, steps) =>
      together(() => {
        for (const step of steps) putStep(register, step);
      }),
    withdraw: (pending) =>
      together(() => {
        for (const { place } of pending) remove(place);
      }),
  };
}

/** Applies an item once it is in the log. */
function settler(queries: Queries): (pending: Pending, entry: number) => void {
  const { get, run } = queries;
  const putStep = derivedWriter(queries);
  const addRules = run("INSERT INTO rules (entry, register, text) VALUES (?, ?, ?)");
  const addStep = run("INSERT INTO steps (register, number, step, entry) VALUES (?, ?, ?, ?)");
  const close = get(
    "UPDATE applications SET state = 'registered', reason = '' WHERE register = ? AND number = ? RETURNING number",
  );
  const keepApplied = run(
    "INSERT OR REPLACE INTO secrets SELECT digest, sealed, look_up FROM applied_secrets WHERE register = ? AND number = ?",
  );
  const dropApplied = run("DELETE FROM applied_secrets WHERE register = ? AND number = ?");
  const addErasure = run("INSERT INTO erasures VALUES (?, ?, ?, ?)");
  const dropSecret = run("DELETE FROM secrets WHERE digest = ?");
  const erase = (body: Uint8Array, entry: number): void => {
    const { register, record, digests } = parseErasure(body);
    for (const digest of digests) dropSecret(decodeHex(digest));
    addErasure(entry, register, record, body);
  };
  const outdate = run("UPDATE extracts SET is_outdated = 1 WHERE entry = ?");
  return ({ kind, register, number, body, after }, entry) => {
    if (kind === "outdated") return outdate(number);
    if (kind === "erasure") return erase(body, entry);
    if (kind === "rules") return addRules(entry, register, new TextDecoder().decode(body));
    addStep(register, number, body, entry);
    if (close(register, number) !== undefined) {
      keepApplied(register, number);
      dropApplied(register, number);
    }
    putStep(register, { number, after });
  };
}
