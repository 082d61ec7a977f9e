// A start with `--ledger-registers`, on a ledger in memory that counts the contracts that are deployed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { appoint, parseRules, partyOf } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { createMemoryRegisterLedger } from "../../../ledger/test-kit/memory-register-ledger.ts";
import { loadNotaryIssuer } from "../../../notary/src/access/notary-issuer.ts";
import type { LedgerConfig } from "../../../notary/src/notary/anchoring/ledger-config.ts";
import { createNotary } from "../../../notary/src/notary/create-notary.ts";
import { filesIn } from "../../../notary/test-kit/storage.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { approveLedger } from "../../test-kit/approve-ledger.ts";
import { officeAt, paper, startInstruments } from "../../test-kit/counter.ts";
import { countyAt, createPeople } from "../../test-kit/county.ts";
import { openRegisterStore } from "../store/register-store.ts";
import { createSecretsKey } from "../store/secrets/secrets-key.ts";
import { loadRegisterState } from "../store/state/register-state.ts";

function createLedgerConfig(): { config: LedgerConfig; contracts: string[] } {
  const contracts: string[] = [];
  function deploy(): string {
    const contract = String(contracts.length + 1).padStart(40, "0");
    contracts.push(contract);
    return contract;
  }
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
  return { config, contracts };
}

/** Logs rules that today's server would refuse, as an earlier release did. */
async function logRules(data: string, register: string, text: string): Promise<void> {
  const folder = dataFolder(data);
  const now = (): number => Math.floor(Date.now() / 1000);
  await using stack = new AsyncDisposableStack();
  const notary = stack.adopt(await createNotary({ data }), (opened) => opened.close());
  const store = stack.adopt(await openRegisterStore(filesIn(data)), (opened) => opened.close());
  const issuer = await loadNotaryIssuer({ notary, path: folder.custodyKey, now });
  const state = await loadRegisterState({
    store,
    issuer,
    secretsKey: createSecretsKey({ folder }, store),
    blindingPath: folder.registersBlinding,
    notaryParty: partyOf(issuer.publicKey),
    passkeyOrigin: undefined,
    now,
  });
  await state.transact((tx) => tx.putRules(register, text));
}

test("a register that hides records gets no contract until it has officers to ask", async (t) => {
  const { config, contracts } = createLedgerConfig();
  const server = await startTestServer(t, { anchoring: [config], ledgerRegisters: ["births", "land"] });
  const { admin } = countyAt(server);
  const readLedger = async (register: string) => parseRules((await admin.rules(register)).text).ledger;
  await eventually(
    () => readLedger("land"),
    (ledger) => ledger !== undefined,
  );
  assert.equal(contracts.length, 1);
  assert.equal(await readLedger("births"), undefined);
  assert.match(server.warnings.join(), /"births" .* stays off the ledger until you have filled its offices/);

  const { officer, senior } = createPeople();
  await admin.proposeOfficials("births", { officer: [officer.party], senior: [senior.party] });
  await approveLedger(admin, "births", [officer, senior]);
  assert.ok(await readLedger("births"));
  assert.equal(contracts.length, 2);
});

test("a recording desk that an earlier release put on a ledger works again once its recorder approves", async (t) => {
  const register = "instruments";
  const { config, contracts } = createLedgerConfig();
  const { officer: recorder } = createPeople();
  const publicUrl = "https://records.example";
  const first = await startTestServer(t, { publicUrl });
  const clerkToken = await startInstruments(first);
  const { inForce } = await countyAt(first).admin.proposeOfficials(register, { recorder: [recorder.party] });
  await first.close();
  await logRules(first.data, register, appoint(inForce.text, {}, undefined, { chainId: 1, contract: "5a".repeat(20) }));
  const options = { data: first.data, publicUrl, anchoring: [config], ledgerRegisters: [register] };
  const record = async ({ url }: { url: string }, title: string) =>
    officeAt(url, clerkToken).record(await paper(title), "deed", "LARK", "WREN");

  const stuck = await startTestServer(t, options);
  const { admin } = countyAt(stuck);
  assert.match(stuck.warnings.join(), /"instruments" cannot work on its ledger. A recording desk/);
  await assert.rejects(record(stuck, "too early"), { code: "POLICY_FORBIDDEN" });
  const [{ id } = assert.fail()] = await eventually(
    () => admin.proposals(register),
    (proposals) => proposals.length === 1,
  );
  await admin.approveRules(register, id, await recorder.sign(id));
  await record(stuck, "first deed");
  await stuck.close();

  const restarted = await startTestServer(t, options);
  assert.match(restarted.warnings.join(), /"instruments" stays off the ledger. .* out of --ledger-registers/);
  await record(restarted, "second deed");
  assert.deepEqual([await countyAt(restarted).admin.proposals(register), contracts], [[], []]);
  await restarted.close();
  assert.deepEqual(await Array.fromAsync(auditData({ data: first.data })), []);
});
