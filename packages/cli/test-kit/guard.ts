/** A guard for tests, run through the program. */
import assert from "node:assert/strict";
import { type Json, runJson } from "./program.ts";

export interface TestGuard {
  /** `attestry guard COMMAND NAME …`: its exit code, and its JSON values, the first of them also as `value`. */
  call(command: string, ...args: string[]): Promise<{ code: number | null; value: Json; values: Json[] }>;
  /** Adds it and makes its first scan. @returns what `add` printed */
  begin(...args: string[]): Promise<Json>;
  /** Scans. @returns the result, with `said`: each alarm as "REASONS TABLE KEY COLUMNS", sorted */
  scan(): Promise<Json>;
  /** Expects an error of the command. */
  fails(code: number, message: RegExp, command: string, ...args: string[]): Promise<void>;
}

export function describeAlarm({ reasons, table, key, kind, columns }: Json): string {
  const what = kind === undefined || kind === "changed" ? columns.join() : kind;
  return [reasons.join("+"), table, key, what].filter(Boolean).join(" ");
}

export function guardOf(name: string, home: string, notaryArgs: readonly string[]): TestGuard {
  const call: TestGuard["call"] = async (command, ...args) => {
    const { code, values } = await runJson(["guard", command, name, ...args, ...notaryArgs], { home });
    return { code, values, value: values[0] };
  };
  async function scan(): Promise<Json> {
    const { code, value } = await call("scan");
    assert.equal(code, value.alarms?.length > 0 ? 1 : 0, JSON.stringify(value));
    return { ...value, said: value.alarms.map(describeAlarm).sort() };
  }
  return {
    call,
    scan,
    async begin(...args) {
      const { code, value } = await call("add", ...args);
      assert.equal(code, 0, JSON.stringify(value));
      assert.deepEqual((await scan()).said, []);
      return value;
    },
    async fails(code, message, command, ...args) {
      const ran = await call(command, ...args);
      assert.match(ran.value.error?.message ?? JSON.stringify(ran.value), message);
      assert.equal(ran.code, code);
    },
  };
}
