/**
 * Two notaries that share one register in one database, whatever its kind. A driver's test file calls
 * `testSharedRegisters` once.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256, verify } from "@attestry/core";
import { type ApplicationState, createRegisterClient } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { waitUntil } from "../../platform/test-kit/postgres/until.ts";
import { auditData } from "../../server/src/app/audit/audit-data.ts";
import { folderWithKeysOf } from "../../server/test-kit/notary.contract.ts";
import { startTestServer, trustIn } from "../../server/test-kit/notary.ts";
import { createPerson, hashOf, startRegister } from "./register.ts";

export function testSharedRegisters(kind: string, createDatabase: () => Promise<string>, reason?: string): void {
  const skip = { skip: reason ?? false };

  test(`${kind}: two notaries share one register: a title is sold once, and found at both`, skip, async (t) => {
    const database = await createDatabase();
    const { server, apply, ownTitle, officer, anybody } = await startRegister(t, { database });
    const owner = createPerson();
    const buyer = createPerson();
    const rival = createPerson();
    await ownTitle("4711", owner, "Łukasz Weiß");
    const other = await startTestServer(t, { database, data: folderWithKeysOf(t, server.data) });
    const there = createRegisterClient({ url: other.url, token: other.token });
    for (const holder of ["lukasz weiss", "ŁUKASZ WEISS"])
      assert.deepEqual(await there.find("land", { holder }), ["4711"]);
    assert.equal((await there.record("land", "4711")).holders[0]?.name, "Łukasz Weiß");

    // At the same moment, each notary receives the last approval of a different sale.
    const sell = (to: typeof buyer): Promise<ApplicationState> => {
      const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: to.party }, share: [1, 1] }];
      return apply({ record: "4711", name: "transfer", change }, owner, to);
    };
    const sales = [await sell(buyer), await sell(rival)] as const;
    const last = async (sale: ApplicationState): Promise<Parameters<typeof there.approve>[2]> =>
      officer.sign(hashOf(sale));
    await Promise.allSettled([
      anybody.approve("land", sales[0].application, await last(sales[0])),
      there.approve("land", sales[1].application, await last(sales[1])),
    ]);
    await waitUntil(async () => (await there.application("land", sales[1].application)).reason === "IMPOSSIBLE");
    assert.equal((await anybody.application("land", sales[0].application)).state, "registered");
    const { version, holders, steps } = await there.record("land", "4711");
    assert.deepEqual([version, holders[0]?.party, steps.length], [3, buyer.party, 3]);

    // Concurrent imports at both notaries give every record its own number.
    const titles = (from: number) =>
      Array.from({ length: 40 }, (_, at) => ({
        number: `T${from + at}`,
        holders: [{ name: "B. Diaz", share: [1, 1] as const }],
      }));
    const registrar = createRegisterClient({ url: server.url, token: server.token });
    const imports = [
      registrar.importRecords("land", { records: titles(0) }),
      there.importRecords("land", { records: titles(40) }),
    ];
    assert.deepEqual(
      (await Promise.all(imports)).map(({ imported }) => imported),
      [40, 40],
    );
    assert.equal((await there.find("land", { holder: "B. DIAZ" })).length, 80);

    const { pdf, proof } = await there.extract("land", "4711");
    const report = await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) });
    assert.deepEqual(
      [report.verdict, report.checks.find(({ name }) => name === "register")?.status],
      ["verified", "pass"],
    );

    const audit = auditData({ data: other.data, database });
    const findings: string[] = [];
    let step = await audit.next();
    for (; step.done !== true; step = await audit.next()) findings.push(step.value.message);
    assert.deepEqual(findings, []);
    assert.equal(step.value.registers?.records, 81);
  });
}
