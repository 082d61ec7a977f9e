/** An application's row, and what is written with it. */
import { ifValid } from "@attestry/core/internal/fallback";
import type { Step } from "@attestry/core/register";
import { deleteRows, selectRows } from "@attestry/platform/internal/sql";
import { parseStoredStep } from "../../fields/stored-step.ts";
import { noteEventsOf } from "./application-events.ts";
import { addNews } from "./news-rows.ts";
import type { RegisterTables } from "./register-schema.ts";
import { putSecrets } from "./secret-rows.ts";
import { parseJsonColumn, type RegisterSql } from "./store-types.ts";
import type { StoredApplication } from "./stored-types.ts";

type ApplicationRow = RegisterTables["applications"];

/** @param application has a seal if it is not in the log */
export function toApplicationRow(application: StoredApplication & { readonly seal?: string }): ApplicationRow {
  const { register, number, record, time, step, state, reason, signedAt = 0, decidedAt = 0, seal = "" } = application;
  const lists = { approvals: JSON.stringify(application.approvals), supplied: JSON.stringify(application.supplied) };
  const status = { state, reason, reason_code: application.reasonCode, signed_at: signedAt, decided_at: decidedAt };
  const notes = application.notes === undefined ? "" : JSON.stringify(application.notes);
  return { register, number, record, time, step, seal, notes, ...lists, ...status };
}

export function fromApplicationRow(row: ApplicationRow): StoredApplication {
  const { register, number, record, time, step, reason, reason_code: reasonCode } = row;
  const lists = { approvals: parseJsonColumn<never>(row.approvals), supplied: parseJsonColumn<never>(row.supplied) };
  const times = { signedAt: row.signed_at || undefined, decidedAt: row.decided_at || undefined };
  const notes = row.notes ? { notes: parseJsonColumn<never>(row.notes) } : {};
  const state = row.state as StoredApplication["state"];
  return { register, number, record, time, step, state, reason, reasonCode, ...lists, ...times, ...notes };
}

/**
 * Stores the events of the application's new state. Its values become permanent if it is registered, and are deleted if
 * it is refused.
 */
export async function writeApplicationEffects(sql: RegisterSql, application: StoredApplication): Promise<void> {
  const { register, number, state, signedAt } = application;
  if (signedAt) await addNews(sql, "waiting", application);
  for (const event of noteEventsOf(application).keys()) await addNews(sql, event, application);
  if (state !== "registered" && state !== "refused") return;
  await addNews(sql, state, application);
  const appliedSecrets = await selectRows(sql, "applied_secrets", { register, number });
  if (appliedSecrets.length === 0) return;
  if (state === "registered")
    await putSecrets(
      sql,
      appliedSecrets.map(({ digest, sealed, look_up }) => ({ digest, sealed, look_up })),
    );
  await deleteRows(sql, "applied_secrets", { register, number });
}

/** For each id, the numbers of the applications whose steps name it. A step that cannot be read names nothing. */
export function groupNumbersById(
  ids: readonly string[],
  applications: readonly StoredApplication[],
  idsOf: (step: Step) => readonly string[],
): Map<string, number[]> {
  const numbers = new Map(ids.map((id): [string, number[]] => [id, []]));
  for (const { number, step } of applications) {
    const namedIds = ifValid(() => idsOf(parseStoredStep(step)));
    for (const id of new Set(namedIds)) numbers.get(id)?.push(number);
  }
  return numbers;
}
