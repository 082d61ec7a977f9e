/** A county that is staffed as the manual advises, with a title, a birth and a court order. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import type { OfficeChange } from "@attestry/core/internal/staff-client";
import type { RouteOptions } from "fastify";
import type { Member } from "../../../../notary/test-kit/access/staff.ts";
import type { ServerOptions } from "../../../src/app/server.ts";
import { openOffice, type StaffedOffice } from "../../access/office.ts";
import { withRoutes } from "../../http/routes.ts";

/** The number of each register's record. */
export const recordNumbers = { land: "T-1", births: "B-1", "court-orders": "O-1" } as const;
export type CountyRegister = keyof typeof recordNumbers;
export const countyRegisters = Object.keys(recordNumbers) as CountyRegister[];

/** The two offices that approve each register's changes. */
export const approvingOffices: Readonly<Record<CountyRegister, readonly [string, string]>> = {
  land: ["officer", "senior"],
  births: ["officer", "senior"],
  "court-orders": ["clerk", "judge"],
};

export type Holder = Member & { readonly id: string };

export interface County extends StaffedOffice {
  readonly routes: readonly RouteOptions[];
  /** Ana and Ben hold each register's first approving office, and Eva and Flo its second. */
  readonly holders: Readonly<Record<"ana" | "ben" | "eva" | "flo", Holder>>;
}

/** Mail leaves at once, since the simulation's days pass faster than the outbox's usual delays. */
export const countySettings: Partial<ServerOptions> = {
  registers: countyRegisters,
  clock: () => Date.now(),
  // An isolated copy refuses its mail at once, so retries without a delay would leave no turn to anything else.
  noticeTimes: { gatherDelayMs: 0, minIntervalMs: 20, retryDelayMs: 20 },
};

/** Its offices are vacant until `appointHolders`. */
export async function openCounty(t: TestContext, data: string): Promise<County> {
  const [office, routes] = await withRoutes(() => openOffice(t, { ...countySettings, data }));
  const { hire, server } = office;
  const holders = { ana: await hire("Ana"), ben: await hire("Ben"), eva: await hire("Eva"), flo: await hire("Flo") };
  const registrar = createRegisterClient({ url: server.url, token: server.token });
  for (const register of countyRegisters) {
    const owners = register === "land" ? [{ name: "A. Moreau", share: [1, 1] as const }] : [];
    const outcome = await registrar.importRecords(register, {
      records: [{ number: recordNumbers[register], holders: owners }],
    });
    assert.deepEqual(outcome.refused, []);
  }
  return { ...office, routes, holders };
}

export async function appointHolders({ staff, holders }: County): Promise<void> {
  for (const register of countyRegisters) {
    const changes = Object.values(holders).map(
      ({ party }, index): OfficeChange => ({
        office: approvingOffices[register][index < 2 ? 0 : 1],
        party,
        how: "joins",
      }),
    );
    await staff.appoint(register, changes);
  }
}
