/** The chapter on guarding an agency's database: the visitor edits a row directly, and the guard reports that row. */
import { existsSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { loadCharacter, residentNameOf } from "../county/county-people.ts";
import { eleanorsHouse } from "../county/fill-land.ts";
import { toolCommand } from "../stage/demo-context.ts";
import { type Chapter, trustArgs } from "./chapter.ts";

export interface GuardView {
  /** The first rows of the assessor's table, as they are now. */
  readonly rows: readonly { readonly account: number; readonly owner: string; readonly value: number }[];
  /** The account that the visitor edits. `value` is its correct value, from before the edit. */
  readonly account: number;
  readonly value: number;
}

const guardName = "assessor";
const databaseFile = "files/assessor.db";
const proofFile = "files/row.json";
const editedAccount = 3;
const correctValue = 285_000;
const loweredValue = 28_500;
const acknowledgeReason = "Not authorized. Reported to the county auditor.";

export const guardChapter: Chapter<GuardView> = {
  name: "guard",
  servedFiles: { [proofFile]: "application/json" },
  async prepare(context) {
    const eleanor = await loadCharacter(context, "eleanor");
    using db = new DatabaseSync(context.resolvePath(databaseFile));
    db.exec("BEGIN; CREATE TABLE assessments (account INTEGER PRIMARY KEY, owner TEXT, address TEXT, value INTEGER)");
    const insert = db.prepare("INSERT INTO assessments VALUES (?, ?, ?, ?)");
    for (let accountNumber = 1; accountNumber <= 200; accountNumber++)
      if (accountNumber === editedAccount) insert.run(accountNumber, eleanor.name, eleanorsHouse.address, correctValue);
      else
        insert.run(
          accountNumber,
          residentNameOf(accountNumber),
          `${accountNumber} County Road`,
          150_000 + ((accountNumber * 37) % 200) * 1000,
        );
    db.exec("COMMIT");
  },
  async readContent({ attestryCommand, resolvePath, notary }) {
    using db = new DatabaseSync(resolvePath(databaseFile), { readOnly: true, timeout: 5000 });
    const firstRowsQuery = db.prepare("SELECT account, owner, value FROM assessments ORDER BY account LIMIT 5");
    const rows = firstRowsQuery.all() as unknown as GuardView["rows"];
    const isLowered = rows.some((row) => row.account === editedAccount && row.value === loweredValue);
    const updateSql = `UPDATE assessments SET value = ${isLowered ? loweredValue / 10 : loweredValue} WHERE account = ${editedAccount}`;
    const editCommand = toolCommand("sql", databaseFile, updateSql);
    const sourceArgs = ["--source", `sqlite:${databaseFile}`, "--table", "assessments"];
    const addCommand = attestryCommand(
      "guard",
      "add",
      guardName,
      ...sourceArgs,
      "--rule",
      "assessments:fixed:value",
      "--keep",
    );
    const scanCommand = attestryCommand("guard", "scan", guardName);
    const rowArgs = [guardName, "assessments", String(editedAccount), "--scan", "1", "--columns", "value"];
    const isRunning = notary.getRunningServer() !== undefined;
    const isAdded = existsSync(resolvePath(`guards/${guardName}/state.db`));
    const steps = {
      begin: isRunning && (isAdded ? [scanCommand] : [addCommand, scanCommand]),
      edit: isRunning && isAdded && [editCommand, scanCommand],
      acknowledge: isRunning &&
        isAdded && [attestryCommand("guard", "acknowledge", guardName, "--all", "--reason", acknowledgeReason)],
      prove: isRunning &&
        isAdded && [
          attestryCommand("guard", "prove", ...rowArgs, "--out", proofFile),
          attestryCommand("verify", proofFile, "--offline", ...trustArgs),
        ],
    };
    return { view: { rows, account: editedAccount, value: correctValue }, steps };
  },
};
