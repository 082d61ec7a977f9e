// A start with `--ledger-registers`, on a ledger in memory that counts the contracts that are deployed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { parseRules } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { createMemoryRegisterLedger } from "../../../ledger/test-kit/memory-register-ledger.ts";
import type { LedgerConfig } from "../../../notary/src/notary/anchoring/ledger-config.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { approveLedger } from "../../test-kit/approve-ledger.ts";
import { countyAt, createPeople } from "../../test-kit/county.ts";

test("a register that hides records gets no contract until it has officers to ask", async (t) => {
  let contractCount = 0;
  const deploy = (): string => String(++contractCount).padStart(40, "0");
  const config: LedgerConfig = {
    name: "memory",
    kind: "ledger",
    everyMs: 3_600_000,
    everyEntries: 1_000_000,
    registers: Promise.resolve({
      openRegister: async ([address]) => createMemoryRegisterLedger(address?.contract ?? deploy()),
    }),
    open: () => Promise.reject(new AttestryError("UNAVAILABLE_LEDGER")),
  };
  const server = await startTestServer(t, { anchoring: [config], ledgerRegisters: ["births", "land"] });
  const { admin } = countyAt(server);
  const readLedger = async (register: string) => parseRules((await admin.rules(register)).text).ledger;
  await eventually(
    () => readLedger("land"),
    (ledger) => ledger !== undefined,
  );
  assert.equal(contractCount, 1);
  assert.equal(await readLedger("births"), undefined);
  assert.match(server.warnings.join(), /"births" .* stays off the ledger until you have filled its offices/);

  const { officer, senior } = createPeople();
  await admin.proposeOfficials("births", { officer: [officer.party], senior: [senior.party] });
  await approveLedger(admin, "births", [officer, senior]);
  assert.ok(await readLedger("births"));
  assert.equal(contractCount, 2);
});
