import assert from "node:assert/strict";
import { test } from "node:test";
import { createAccessClient, createGuardClient } from "@attestry/core/client";
import { postJson, startTestServer } from "../../../../packages/server/test-kit/notary.ts";
import { changedOwner, inventGuard } from "../../test-kit/server/guard.ts";

test("the routes of guards", async (t) => {
  const server = await startTestServer(t);
  const access = createAccessClient({ url: server.url, token: server.token });
  const tokenOf = async (role: string) => (await access.addToken({ name: role, roles: [role] })).token as string;
  const [auditor, custodian, registrar] = [
    await tokenOf("auditor"),
    await tokenOf("custodian"),
    await tokenOf("registrar"),
  ];
  const as = (token?: string) => createGuardClient({ url: server.url, ...(token && { token }) });
  const report = await inventGuard("county", server.issuer)(server, { alarms: [changedOwner] });
  const send = (body: unknown) => server.fetch("/v1/guards/reports", postJson(body));

  await t.test("a request with no report, too many, or further members is refused whole", async () => {
    for (const body of [
      { reports: [] },
      { reports: Array(101).fill(report) },
      { reports: [{ ...report, row: "1" }] },
      { reports: [report], row: "1" },
    ])
      assert.equal((await send(body)).status, 400);
    assert.deepEqual(await as(auditor).list(), []);
  });

  await t.test("a report needs no token, and its answer tells only the entry and is not cached", async () => {
    const response = await send({ reports: [report] });
    assert.deepEqual(
      [await response.json(), response.headers.get("cache-control")],
      [{ entry: report.entry }, "no-store"],
    );
  });

  await t.test("guards are listed only for roles that may read them", async () => {
    await assert.rejects(as().list(), { code: "POLICY_UNAUTHORISED" });
    await assert.rejects(as(custodian).list(), { code: "POLICY_FORBIDDEN" });
  });

  await t.test("only a registrar acknowledges, and is named for it", async () => {
    const ids = (await as(auditor).list())[0]?.alarms.map(({ id }) => id) ?? [];
    await assert.rejects(as().acknowledge(ids, "fine"), { code: "POLICY_UNAUTHORISED" });
    await assert.rejects(as(auditor).acknowledge(ids, "fine"), { code: "POLICY_FORBIDDEN" });
    await assert.rejects(as(registrar).acknowledge([], "fine"), { code: "MALFORMED_REQUEST" });
    assert.equal((await as(registrar).acknowledge(ids, "order 88"))[0]?.acknowledged?.who, "registrar");
  });
});
