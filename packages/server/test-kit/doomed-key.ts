/**
 * A process that is killed while it replaces the registers' key, at the first SQL statement that contains TEXT: `node
 * doomed-key.ts DATA TEXT`.
 */
import { DatabaseSync, StatementSync } from "node:sqlite";
import { replaceRegistersKey } from "../src/app/keys/replace-registers-key.ts";

const [data = "", text = ""] = process.argv.slice(2);
for (const method of ["run", "get"] as const) {
  const real = StatementSync.prototype[method];
  StatementSync.prototype[method] = function (this: StatementSync, ...values: unknown[]) {
    if (this.sourceSQL.includes(text)) process.kill(process.pid, "SIGKILL");
    return Reflect.apply(real, this, values);
  };
}
const { exec } = DatabaseSync.prototype;
DatabaseSync.prototype.exec = function (this: DatabaseSync, sql: string) {
  if (sql.includes(text)) process.kill(process.pid, "SIGKILL");
  exec.call(this, sql);
};
await replaceRegistersKey({ data });
