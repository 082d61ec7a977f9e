/** The treasurer's own database, which a guard watches. */
import { DatabaseSync } from "node:sqlite";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { DemoContext } from "../stage/demo-context.ts";
import { parcels } from "./county-survey.ts";

export async function guardTaxPayments({ resolvePath, runOrThrow }: DemoContext): Promise<void> {
  const file = "files/treasurer.db";
  {
    using db = new DatabaseSync(resolvePath(file));
    db.exec("BEGIN; CREATE TABLE payments (parcel INTEGER PRIMARY KEY, dollars INTEGER)");
    const insert = db.prepare("INSERT INTO payments VALUES (?, ?)");
    for (const { number, area } of parcels) insert.run(Number(number), 3 * area);
    db.exec("COMMIT");
  }
  await runOrThrow("guard", "add", "treasurer", "--source", `sqlite:${file}`, "--table", "payments");
  await runOrThrow("guard", "scan", "treasurer", "--every", String(365 * secondsPerDay));
}
