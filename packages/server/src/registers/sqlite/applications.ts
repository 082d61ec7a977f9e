/** Applications in `registers.db`, with the values that came with them. */
import { othersOf } from "../fields/other-records.ts";
import type { Application, RegisterStore } from "../store.ts";
import type { AtOnce } from "./at-once.ts";
import type { Queries, Row } from "./queries.ts";

type ApplicationMethods = AtOnce<
  Pick<RegisterStore, "readApplication" | "putApplication" | "listApplications" | "listWaiting" | "dropReceived">
>;

export function applicationMethods(queries: Queries): ApplicationMethods {
  const { get, all, run, together } = queries;
  const read = get("SELECT * FROM applications WHERE register = ? AND number = ?");
  const put = run("INSERT OR REPLACE INTO applications VALUES (?, ?, ?, ?, ?, ?, ?, ?)");
  const list = all(`SELECT * FROM applications WHERE register = ?1 AND number < ?2 AND state <> 'received'
    AND (?3 IS NULL OR record = ?3) AND (?4 IS NULL OR state = ?4) ORDER BY number DESC LIMIT ?5`);
  const waiting = all("SELECT * FROM applications WHERE state = 'waiting' AND register = ? ORDER BY number");
  // Sorted here: with ORDER BY, SQLite would walk through all applications by their numbers.
  const waitingOn = all(`SELECT * FROM applications WHERE state = 'waiting' AND register = ?1 AND record = ?2
    UNION ALL SELECT one.* FROM also_about AS also JOIN applications AS one USING (register, number)
      WHERE also.register = ?1 AND also.record = ?2 AND one.state = 'waiting'`);
  const touch = run("INSERT OR IGNORE INTO also_about VALUES (?, ?, ?)");
  const untouch = run("DELETE FROM also_about WHERE register = ? AND number = ?");
  const drop = all("DELETE FROM applications WHERE state = 'received' AND time < ? RETURNING register, number");
  const putSecret = run("INSERT INTO applied_secrets VALUES (?, ?, ?, ?, ?)");
  const dropSecrets = run("DELETE FROM applied_secrets WHERE register = ? AND number = ?");
  let dropped = 0; // up to when
  const fromRow = (row: Row): Application =>
    ({ ...row, approvals: JSON.parse(row["approvals"] as string) }) as unknown as Application;
  return {
    readApplication(register, number) {
      const row = read(register, number);
      return row && fromRow(row);
    },
    putApplication: ({ register, number, record, time, step, approvals, state, reason }, secrets = []) =>
      together(() => {
        put(register, number, record, time, step, JSON.stringify(approvals), state, reason);
        for (const { digest, sealed, lookUp } of secrets) putSecret(register, number, digest, sealed, lookUp ?? null);
        if (state === "received") for (const other of othersOf(step)) touch(register, other, number);
        if (state === "refused") dropSecrets(register, number);
      }),
    listApplications: (register, { record, state, before = Number.MAX_SAFE_INTEGER }, limit) =>
      list(register, before, record ?? null, state ?? null, limit).map(fromRow),
    listWaiting(register, records) {
      if (records === undefined) return waiting(register).map(fromRow);
      const found = records.flatMap((record) => waitingOn(register, record).map(fromRow));
      return [...new Map(found.map((one) => [one.number, one])).values()].sort((a, b) => a.number - b.number);
    },
    dropReceived(before) {
      if (before < dropped + 60) return;
      dropped = before;
      together(() => {
        for (const { register = "", number = 0 } of drop(before)) {
          dropSecrets(register, number);
          untouch(register, number);
        }
      });
    },
  };
}
