/** Writes the rows of items, within a transaction. Each write replaces whatever is stored for its item. */
import { addMissingRows, putRows } from "../../db/sql/rows.ts";
import { othersOf } from "../fields/other-records.ts";
import type { RegisterSql } from "./context.ts";
import { requestEventsOf } from "./events.ts";
import { addNews } from "./news-rows.ts";
import { putSecrets } from "./secret-rows.ts";
import type { Application, Extract, Objection, Proposal, StoredOrder } from "./values.ts";

/**
 * Stores the application and the events of its new state. Its values become permanent if it is registered, and are
 * deleted if it is refused.
 * @param seal In base64, for an application that is not in the log.
 */
export async function writeApplication(on: RegisterSql, application: Application, seal = ""): Promise<void> {
  const { register, number, record, time, step, state, reason, signedAt = 0, decidedAt = 0 } = application;
  const lists = { approvals: JSON.stringify(application.approvals), supplied: JSON.stringify(application.supplied) };
  const status = { state, reason, reason_code: application.reasonCode, signed_at: signedAt, decided_at: decidedAt };
  const notes = application.notes === undefined ? "" : JSON.stringify(application.notes);
  const row = { register, number, record, time, step, seal, notes, ...lists, ...status };
  await putRows(on, "applications", ["register", "number"], [row]);
  const others = othersOf(step).map((other) => ({ register, record: other, number }));
  await addMissingRows(on, "also_about", ["register", "record", "number"], others);
  if (signedAt !== 0) await addNews(on, "waiting", application);
  for (const event of requestEventsOf(application).keys()) await addNews(on, event, application);
  if (state !== "registered" && state !== "refused") return;
  await addNews(on, state, application);
  const applied = on.db.selectFrom("applied_secrets").select(["digest", "sealed", "look_up"]);
  if (state === "registered")
    await putSecrets(on, await applied.where("register", "=", register).where("number", "=", number).execute());
  await on.db.deleteFrom("applied_secrets").where("register", "=", register).where("number", "=", number).execute();
}

export async function writeObjections(
  on: RegisterSql,
  register: string,
  application: number,
  objections: readonly Objection[],
): Promise<void> {
  await on.db
    .deleteFrom("objections")
    .where("register", "=", register)
    .where("application", "=", application)
    .execute();
  const rows = objections.map(({ party, reason, time, signed, settled = null }) => {
    return { register, application, party, reason, time, signed: JSON.stringify(signed), settled };
  });
  await putRows(on, "objections", ["register", "application", "party"], rows);
}

/** @param records the records that the order names */
export async function writeOrder(on: RegisterSql, order: StoredOrder, records: readonly string[]): Promise<void> {
  const { register, number, body, time, ended = null } = order;
  const lists = { approvals: JSON.stringify(order.approvals), applications: JSON.stringify(order.applications) };
  await putRows(on, "orders", ["register", "number"], [{ register, number, body, time, ended, ...lists }]);
  const named = records.map((record) => ({ register, record, number }));
  await addMissingRows(on, "ordered", ["register", "record", "number"], named);
}

export async function writeProposals(on: RegisterSql, register: string, proposals: readonly Proposal[]): Promise<void> {
  await on.db.deleteFrom("proposals").where("register", "=", register).execute();
  const rows = proposals.map(({ id, text, approvals, time }) => ({
    register,
    id,
    text,
    approvals: JSON.stringify(approvals),
    time,
  }));
  await putRows(on, "proposals", ["register", "id"], rows);
}

/** Stores the record's current extracts, and deletes its others: the log already records that they are outdated. */
export async function writeOpenExtracts(
  on: RegisterSql,
  register: string,
  record: string,
  open: readonly Extract[],
): Promise<void> {
  const own = on.db.deleteFrom("extracts").where("register", "=", register).where("record", "=", record);
  await own.where("is_outdated", "=", 0).execute();
  const rows = open.map(({ entry, leafHash, version }) => ({
    entry,
    leaf_hash: leafHash,
    register,
    record,
    version,
    is_outdated: 0,
  }));
  await putRows(on, "extracts", ["entry"], rows);
}
