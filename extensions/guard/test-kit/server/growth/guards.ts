/** A guard's reports, and its alarms. */
import assert from "node:assert/strict";
import { createGuardClient } from "@attestry/core/client";
import { uncounted } from "../../../../../packages/server/test-kit/growth/count-reads.ts";
import type { GrowingOffice, Work } from "../../../../../packages/server/test-kit/growth/growing-office.ts";
import { changedOwner, inventGuard } from "../guard.ts";

export function prepareGuardWork({ server, contact, post }: GrowingOffice): Work {
  const guards = createGuardClient(contact);
  const scan = inventGuard("county", server.issuer);
  const reportAlarm = async () =>
    post("/v1/guards/reports", { reports: [await scan(server, { alarms: [changedOwner] })] });
  return {
    filling: { "report a guard's alarm": reportAlarm },
    others: {
      async "acknowledge a guard's alarm"() {
        const [guard] = await uncounted(async () => {
          await reportAlarm();
          return guards.list();
        });
        const alarm = guard?.alarms.find(({ acknowledged }) => acknowledged === undefined) ?? assert.fail("No alarm");
        await guards.acknowledge([alarm.id], "Order 88");
      },
      async "retire a guard"() {
        await uncounted(async () => post("/v1/guards/reports", { reports: [await scan(server)] }));
        await guards.retire({ name: "county", issuer: server.issuer.name }, "Order 89");
      },
    },
  };
}
