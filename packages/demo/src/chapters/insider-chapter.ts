/**
 * The chapter in which the visitor edits an owner in the notary's database. The edit is refused, reported and repaired.
 */
import { DatabaseSync } from "node:sqlite";
import { loadCharacter } from "../county/county-people.ts";
import { eleanorsHouse } from "../county/fill-land.ts";
import { createAuditCommand } from "../county/run-audit.ts";
import { toolCommand } from "../stage/demo-context.ts";
import type { Chapter } from "./chapter.ts";

export interface InsiderView {
  readonly record: string;
  readonly address: string;
  /** The owner stored in the row, read directly from the database file, bypassing the notary. */
  readonly stored: { readonly party: string; readonly name: string | undefined };
  readonly isEdited: boolean;
  readonly owner: string;
  readonly insider: string;
}

const { number, address } = eleanorsHouse;
const databaseFile = "registers.db";
const ownerPath = "'$.holders[0].party'";
const whereClause = `WHERE register = 'land' AND record = '${number}'`;

export const insiderChapter: Chapter<InsiderView> = {
  name: "insider",
  async readContent(context) {
    const { attestryCommand, resolvePath } = context;
    const owner = await loadCharacter(context, "eleanor");
    const thief = await loadCharacter(context, "insider");
    const updateSql = `UPDATE records SET state = json_set(state, ${ownerPath}, '${thief.party}') ${whereClause}`;
    const sqlCommand = toolCommand("sql", databaseFile, updateSql);
    // Otherwise the audit that is part of filling the office would find the edit first.
    const editCommand = { ...sqlCommand, run: () => context.office.waitUntilIdle().then(sqlCommand.run) };
    using db = new DatabaseSync(resolvePath(databaseFile), { readOnly: true, timeout: 5000 });
    const party = String(
      db.prepare(`SELECT state ->> ${ownerPath} AS party FROM records ${whereClause}`).get()?.["party"],
    );
    const stored = { party, name: [owner, thief].find((person) => person.party === party)?.name };
    const showCommand = attestryCommand("register", "show", "land", number);
    // An audit takes seconds, so it is run only if the row was changed.
    const checkCommand = party === owner.party ? attestryCommand("status") : createAuditCommand(context);
    const steps = {
      edit: [editCommand],
      ask: context.notary.getRunningServer() !== undefined && [showCommand, checkCommand],
      repair: [context.stopCommand, attestryCommand("repair"), context.startCommand, showCommand],
    };
    const isEdited = party === thief.party;
    return { view: { record: number, address, stored, isEdited, owner: owner.name, insider: thief.name }, steps };
  },
};
