import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { createPerson } from "../../../registers/test-kit/register.ts";
import { startTestServer, type TestServer, temporaryFolder } from "../../test-kit/notary.ts";
import { parseRegisters, parseTimeZone } from "./office.ts";

test("a time zone is an IANA name, and registers are shipped ones", () => {
  const zones = ["america/los_angeles", " UTC", "Asia/Kolkata", "America/Indiana/Knox"];
  assert.deepEqual(zones.map(parseTimeZone), ["America/Los_Angeles", "UTC", "Asia/Kolkata", "America/Indiana/Knox"]);
  for (const wrong of ["", "EST", "-08:00", "Pacific Standard Time", "America/Springfield"])
    assert.throws(() => parseTimeZone(wrong), { code: "USAGE", message: /such as America\/Los_Angeles/ });
  assert.deepEqual([["none"], [], ["land", "land"]].map(parseRegisters), [[], [], ["land"]]);
  for (const wrong of [["lands"], ["none", "land"]])
    assert.throws(() => parseRegisters(wrong), { code: "USAGE", message: /Choose among land, births, court-orders/ });
});

test("only chosen registers exist, one can be added later, and one that was used stays", async (t) => {
  const data = temporaryFolder(t);
  const kept = async (server: TestServer): Promise<string[]> =>
    (await createRegisterClient({ url: server.url }).registers()).map(({ name }) => name);

  const first = await startTestServer(t, { data, registers: ["land"] });
  assert.deepEqual(await kept(first), ["land"]);
  const { paths } = (await (await first.fetch("/openapi.json")).json()) as { paths: Record<string, { get?: object }> };
  const reads = Object.keys(paths).filter((path) => path.includes("{register}") && paths[path]?.get !== undefined);
  assert.ok(reads.length > 10);
  for (const path of reads) {
    const answer = async (register: string): Promise<unknown> => {
      const address = path.replace("{register}", register).replaceAll(/\{\w+\}/g, "1");
      const response = await first.fetch(address, { headers: { authorization: `Bearer ${first.token}` } });
      return [response.status, (await response.text()).replaceAll(register, "REGISTER")];
    };
    assert.deepEqual(await answer("births"), await answer("boats"), path);
  }
  const officials = { officer: [createPerson().party] };
  const admin = createRegisterClient({ url: first.url, token: first.token });
  await assert.rejects(admin.proposeOfficials("births", officials), { code: "NOT_FOUND" });
  await admin.proposeOfficials("land", officials);
  await first.close();

  const second = await startTestServer(t, { data, registers: ["births"] });
  assert.deepEqual(await kept(second), ["land", "births"]);
  await second.close();
  assert.deepEqual(await kept(await startTestServer(t, { data, registers: [] })), ["land"]);
});
