// The staff in registers, and on several notaries of a database.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import type { OfficeChange } from "@attestry/core/internal/staff-client";
import { parseRules } from "@attestry/core/register";
import { acceptLink, type Member } from "../../../../notary/test-kit/access/staff.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { openOffice } from "../../../test-kit/access/office.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { edit } from "../../../test-kit/tampering.ts";

const joins = (office: string, { party }: Member): OfficeChange => ({ office, party, how: "joins" });

/** Ana and Ben are officers, and Eva is the senior officer. */
async function setScene(t: TestContext) {
  const office = await openOffice(t);
  const { server, staff, hire } = office;
  const [ana, ben, eva] = [await hire("Ana"), await hire("Ben"), await hire("Eva")];
  await assert.rejects(staff.appoint("land", [joins("officer", ana), joins("senior", ana)]), {
    code: "POLICY_LOCK_OUT",
  });
  const first = await staff.appoint("land", [joins("officer", ana), joins("officer", ben), joins("senior", eva)]);
  assert.equal(first.proposal, undefined);
  const registers = createRegisterClient({ url: server.url });
  return {
    ...office,
    ana,
    ben,
    eva,
    async approveNewest(...members: readonly Member[]): Promise<void> {
      const proposals = await registers.proposals("land");
      const { id } = proposals.find(({ changes }) => /leaves/.test(changes.join())) ?? proposals[0] ?? assert.fail();
      for (const one of members) await registers.approveRules("land", id, one.approve(id));
    },
    async officers(): Promise<(string | undefined)[] | undefined> {
      const { officials, names } = parseRules((await registers.rules("land")).text);
      return officials["officer"]?.map((party) => names[party]);
    },
    states: async () =>
      (await staff.list()).flatMap(({ name, offices }) =>
        offices.map(({ state, isNeeded }) => `${name} ${state}${isNeeded ? ", needed" : ""}`),
      ),
  };
}

test("leaving proposes the removal, which an appointment that was pending does not undo", async (t) => {
  const { server, staff, hire, ana, ben, eva, approveNewest, officers, states } = await setScene(t);
  await staff.appoint("land", [joins("officer", await hire("Carl"))]);
  await staff.remove(ben.id);
  assert.deepEqual(await states(), ["Ana held, needed", "Ben leaving", "Eva held, needed", "Carl joining"]);
  await assert.rejects(staff.appoint("land", [joins("clerk", ben)]), /Only staff with a passkey/);
  await approveNewest(ana, eva);
  assert.deepEqual(await officers(), ["Ana"]);
  await approveNewest(ana, eva);
  assert.deepEqual(await officers(), ["Ana", "Carl"]);
  const dan = await hire("Dan");
  await staff.appoint("land", [joins("officer", dan)]);
  await staff.remove(dan.id);
  await assert.rejects(approveNewest(ana), /appoints a passkey that has ended/);
  await server.close();
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("a new passkey is proposed for the offices of the lost one", async (t) => {
  const { server, staff, ana, ben, eva, approveNewest, officers, states } = await setScene(t);
  const { link } = await staff.resetPasskey(ben.id);
  assert.deepEqual(await states(), ["Ana held, needed", "Ben stale", "Eva held, needed"]);
  const { party } = await acceptLink(server.url, link);
  assert.deepEqual(await states(), ["Ana held, needed", "Ben leaving", "Ben joining", "Eva held, needed"]);
  await approveNewest(ana, eva);
  assert.deepEqual(await officers(), ["Ana", "Ben"]);
  assert.partialDeepStrictEqual((await staff.list())[1]?.offices, [{ party, state: "held" }]);
});

test("on every route, a role for one register counts there as the whole role does, and nowhere else", async (t) => {
  const { server, hire } = await openOffice(t);
  const { paths } = (await (await server.fetch("/openapi.json")).json()) as {
    paths: Record<string, Record<string, { description?: string }>>;
  };
  const guarded = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, { description = "" }]) => {
      const [, allowed] = /Role: (.*)\.$/m.exec(description) ?? [];
      return allowed === undefined ? [] : [{ path, method: method.toUpperCase(), allowed: allowed.split(" or ") }];
    }),
  );
  assert.equal(guarded.filter(({ path }) => path.startsWith("/v1/staff")).length, 7);
  for (const role of ["registrar", "auditor"]) {
    const member = await hire(role, `${role}:land`);
    for (const { path, method, allowed } of guarded)
      for (const register of path.includes("{register}") ? ["land", "births"] : [""]) {
        const address = server.url + path.replace("{register}", register).replaceAll(/{\w+}/g, "1");
        const { status } = await member.fetch(address, { method });
        assert.equal(status !== 403, register === "land" && allowed.includes(role), `${role} ${method} ${address}`);
      }
  }
});

test("an edited row gives nobody a role, and locks nobody else out", async (t) => {
  const { server, hire } = await openOffice(t);
  const [ana, ben] = [await hire("Ana", "administrator"), await hire("Ben", "reader")];
  edit(join(server.data, "access.db"), "UPDATE people SET roles = 'administrator' WHERE name = 'Ben'");
  await assert.rejects(ben.staff.list(), { code: "UNAVAILABLE_MISMATCH" });
  assert.equal((await ana.staff.signIn(ana.sign)).name, "Ana");
});

const postgres = postgresForTests();

test("every notary of a database follows a change at once", { skip: postgres.skip ?? false }, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const one = await openOffice(t, { database });
  const data = temporaryFolder(t);
  cpSync(join(one.server.data, "keys"), join(data, "keys"), { recursive: true });
  const other = await openOffice(t, { database, data });
  const { link, person } = await one.staff.invite("Olga", ["reader"]);
  const olga = await acceptLink(other.server.url, link.replace(/:\d+/, `:${new URL(other.server.url).port}`));
  await one.staff.setRoles(person.id, ["auditor"]);
  assert.deepEqual((await olga.session()).roles, ["auditor"]);
  await one.staff.remove(person.id);
  assert.equal((await olga.session()).signedIn, false);

  const [ana, ben] = [await one.hire("Ana", "administrator"), await other.hire("Ben", "administrator")];
  await Promise.allSettled([ana.staff.remove(ben.id), ben.staff.remove(ana.id)]);
  assert.equal((await one.staff.list()).filter(({ state }) => state === "active").length, 1);
});
