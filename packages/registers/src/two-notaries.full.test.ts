/** Two notaries that share a register on a ledger, and take the same action at the same moment. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createLock } from "@attestry/core/lock";
import { newVersion, parseRules } from "@attestry/core/register";
import type { RegisterLedger } from "@attestry/ledger";
import { pino } from "pino";
import { createMemoryRegisterLedger } from "../../ledger/test-kit/memory-register-ledger.ts";
import { loadNotaryIssuer } from "../../notary/src/access/notary-issuer.ts";
import { createNotary } from "../../notary/src/notary/create-notary.ts";
import { filesIn } from "../../notary/test-kit/storage.ts";
import { dataFolder } from "../../platform/src/folder/data-folder.ts";
import { temporaryFolder } from "../../server/test-kit/notary.ts";
import { createPerson } from "../test-kit/register.ts";
import { connectLedger } from "./rules/ledger-connection.ts";
import { createRuleRenewals } from "./rules/ledger-renewal.ts";
import { proposeRenewal } from "./rules/rule-proposals.ts";
import type { RegisterStore } from "./store/register-store.ts";
import { openRegisterStore } from "./store/register-store.ts";
import { createSecretsKey } from "./store/secrets/secrets-key.ts";
import type { RegisterContext, WriteLock } from "./store/state/register-context.ts";
import { loadRegisterState } from "./store/state/register-state.ts";
import { listRules } from "./store/tables/step-queries.ts";

const logger = pino({ level: "silent" });

/** A barrier: resolves for both callers once both have arrived. */
function meeting(): () => Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  let count = 0;
  return () => {
    count += 1;
    if (count === 2) resolve();
    return promise;
  };
}

/** The contexts of two notaries over one store: each has its own rule book. */
async function openContexts(
  t: TestContext,
): Promise<{ store: RegisterStore; contexts: readonly [RegisterContext, RegisterContext] }> {
  const folder = dataFolder(temporaryFolder(t));
  const now = (): number => Math.floor(Date.now() / 1000);
  const notary = await createNotary({ data: folder.folder });
  t.after(() => notary.close());
  const issuer = await loadNotaryIssuer({ notary, path: folder.custodyKey, now });
  const store = await openRegisterStore(filesIn(folder.folder));
  t.after(() => store.close());
  const [lock, notaryParty] = [createLock(), createPerson().party];
  const open = async (): Promise<RegisterContext> => {
    const parts = {
      store,
      issuer,
      secretsKey: createSecretsKey({ folder }, store),
      blindingPath: folder.registersBlinding,
    };
    const {
      reader,
      ruleBook,
      transact: run,
    } = await loadRegisterState({ ...parts, notaryParty, passkeyOrigin: undefined, now });
    const reads = { reader, ruleBook, now };
    const transact: RegisterContext["transact"] = (change) =>
      lock.run(() => ruleBook.refresh().then(() => run((handle) => change({ ...reads, ...handle } as WriteLock))));
    return { ...reads, transact } as unknown as RegisterContext;
  };
  return { store, contexts: [await open(), await open()] };
}

test("rules that two notaries bring into force at the same moment are registered once", async (t) => {
  const { store, contexts } = await openContexts(t);
  const [memory, meet] = [createMemoryRegisterLedger(), meeting()];
  const [{ ruleBook, transact }] = contexts;
  ruleBook.setLedger("land", memory.address);
  const { text, rules: first } = await transact((tx) => tx.beginRegister("land"));
  await memory.follow(first);
  await transact((tx) => proposeRenewal(tx, "land", newVersion(text, first.version + 1, {})));
  await contexts[1].ruleBook.refresh();
  const notaries = contexts.map((context) => {
    const ledger: RegisterLedger = { ...memory, follow: (next) => memory.follow(next).then(meet) };
    const ledgers = { ledgerOf: () => ledger, isBusy: () => false };
    return createRuleRenewals({ ...context, ledgers } as unknown as RegisterContext, logger);
  });
  await Promise.all(notaries.map((notary) => notary.renew("land")));
  for (const notary of notaries) await notary.close();
  const versions = (await listRules(store)).map((file) => parseRules(file.text).version);
  assert.deepEqual(versions, [first.version, first.version + 1]);
});

test("if two notaries each deploy a contract for a register, both use the one that its rules name", async (t) => {
  const { contexts } = await openContexts(t);
  const meet = meeting();
  const used = contexts.map(async (context, at) => {
    const { promise, resolve } = Promise.withResolvers<string>();
    const ledgers = { setLedger: (_: string, { address }: RegisterLedger) => resolve(address.contract) };
    const openRegister = async ([known]: readonly { contract: string }[]): Promise<RegisterLedger> => {
      if (known === undefined) await meet();
      return createMemoryRegisterLedger(known?.contract ?? `${at}a`.repeat(20));
    };
    const own = { ...context, ledgers, renewRules: async () => {} } as unknown as RegisterContext;
    connectLedger(
      { context: own, logParty: createPerson().party, logger },
      ["land"],
      Promise.resolve({ openRegister }),
    );
    return [await promise, context.ruleBook.buildRenewalText("land")];
  });
  const [one, other] = await Promise.all(used);
  assert.deepEqual(one, other);
  assert.deepEqual(one, [contexts[0].ruleBook.current("land").rules.ledger?.contract, undefined]);
});
