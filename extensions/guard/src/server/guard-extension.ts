/** The routes and the check for database guards. */
import type { GuardState } from "@attestry/core/client";
import type { Finding, ServerExtension } from "@attestry/registers/internal/extension";
import { type GuardCode, guardCodes } from "./guard-codes.ts";
import { guardRoutes } from "./guard-routes.ts";
import { loadGuards } from "./guards.ts";

export const guardExtension: ServerExtension<GuardCode> = {
  collections: [],
  codes: guardCodes,

  async open({ folder, ...deps }) {
    const guards = await loadGuards({ ...deps, summariesPath: folder.guardReports });

    return {
      routes: { guards: [(scope) => guardRoutes(scope, guards)] },
      checks: { guards: async () => (await guards.listKnown()).flatMap(checkGuard) },
      hasPendingAlarm: guards.hasPendingAlarm,
      close: guards.close,
    };
  },
};

function checkGuard({ name, problems = [], retired, scans, unreadableTables }: GuardState): Finding<GuardCode>[] {
  if (retired !== undefined) return [];
  const time = scans.findLast(({ kind }) => kind === "scan")?.time;
  const facts = { about: name, ...(time !== undefined && { time }) };
  if (problems.length === 0) return [{ code: "guard-working", ...facts }];
  return problems.map((problem) => ({
    code: `guard-${problem}`,
    ...facts,
    ...(problem === "unreadable" && { count: unreadableTables ?? 0 }),
  }));
}
