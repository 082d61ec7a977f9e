import assert from "node:assert/strict";
import { test } from "node:test";
import { countyAt } from "../../../registers/test-kit/county.ts";
import { createPerson } from "../../../registers/test-kit/register.ts";
import { startTestServer } from "../../test-kit/notary.ts";

test("a register that goes on a ledger warns of each office that one lost key would lock", async (t) => {
  const first = await startTestServer(t, { registers: ["land", "births"] });
  const { admin } = countyAt(first);
  const parties = (count: number) => Array.from({ length: count }, () => createPerson().party);
  await admin.proposeOfficials("land", { officer: parties(2), senior: parties(1), surveyor: parties(1) });
  await admin.proposeOfficials("births", { officer: parties(2), senior: parties(2) });
  await first.close();
  const warningsWith = async (ledgerRegisters: string[]) => {
    const server = await startTestServer(t, { data: first.data, registers: ["land", "births"], ledgerRegisters });
    await server.close();
    return server.warnings.filter((warning) => /on a ledger/.test(warning));
  };
  assert.deepEqual(await warningsWith([]), []);
  const [warning = "", ...others] = await warningsWith(["land", "births"]);
  assert.match(warning, /"land" is on a ledger.*Appoint another holder as senior, or a key file/);
  assert.deepEqual(others, []);
});
