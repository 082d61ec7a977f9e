/**
 * The local chain as a ledger: started with the notary, and stored in its data folder.
 *
 * It is the default, so that even a first run shows how anchoring works.
 */

import { randomBytes } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { isAttestryError } from "@attestry/core";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import { type Anvil, anvilAccountKey, anvilChainId, anvilEvmVersion, fundOnAnvil, startAnvil } from "@attestry/ledger";
import type { EvmAccount } from "@attestry/ledger/evm";
import { writePrivateFile } from "@attestry/platform/internal/system";
import type { AnchoredLog, LedgerConfig, OpenLedger, RegisterHost } from "../ledger-config.ts";
import { defaultSchedule } from "../ledger-settings.ts";
import { createRegisterHost, type Evm, loadEvm } from "./evm-ledger.ts";
import { createSavingHost } from "./saving-host.ts";

export interface LocalLedgerSettings {
  /** Folder of the chain. */
  readonly folder: string;
  /**
   * Milliseconds between anchors. Default: 30,000. The first anchor is made at once. Each anchor permanently takes some
   * 8 kB of disk and memory.
   */
  readonly everyMs?: number;
}

/**
 * An Ethereum chain of one node on this machine, with the contract deployed. It shows how anchoring works; it is not
 * independent evidence.
 */
export function localLedger({ folder, everyMs = 30_000 }: LocalLedgerSettings): LedgerConfig {
  const { everyEntries } = defaultSchedule;
  const registerHost = Promise.withResolvers<RegisterHost>();
  const open: LedgerConfig["open"] = (log) => openLocalLedger(folder, log, registerHost.resolve);
  return { name: "local", kind: "ledger", isLocal: true, everyMs, everyEntries, registers: registerHost.promise, open };
}

async function openLocalLedger(
  folder: string,
  log: AnchoredLog,
  onHostReady: (host: RegisterHost) => void,
): Promise<OpenLedger> {
  const anvil = await startAnvil({ folder });
  try {
    const evm = await loadEvm();
    const contract = await findOrDeployContract(evm, anvil, join(folder, "contract"), log);
    const account = evm.createAccount(anvilAccountKey);
    const { url } = anvil;
    const connection = { url, chainId: anvilChainId, contract };
    await syncLogKey(evm, await evm.connect(connection), account, log);
    // Each register is deployed from its own account, so that on a recreated chain it never gets another register's
    // address.
    const createDeployer = async (): Promise<EvmAccount> => {
      const newAccount = evm.createAccount(randomBytes(32));
      await fundOnAnvil(anvil, newAccount.address);
      return newAccount;
    };
    const registerHost = createRegisterHost(
      evm,
      { url, chainId: anvilChainId, account, finality: 0 },
      contract,
      createDeployer,
    );
    onHostReady(createSavingHost(registerHost, anvil.save));
    const ledger = evm.createEvmLedger({ name: "local", ...connection, account, finality: 0 });
    const about = { ...connection, account: account.address, evmVersion: anvilEvmVersion };
    return { ledger, about, close: () => anvil.close() };
  } catch (error) {
    await anvil.close();
    throw error;
  }
}

/**
 * Registers the log's new key after a key replacement. The account is the contract's only member, so its vote decides.
 */
async function syncLogKey(
  evm: Evm,
  connection: Awaited<ReturnType<Evm["connect"]>>,
  account: EvmAccount,
  { origin, receiptKey }: AnchoredLog,
): Promise<void> {
  const key = evm.keyCoordinates({ publicKey: receiptKey });
  if (await evm.hasOtherLogKey(connection, origin, key))
    await evm.proposeAction(connection, account, { kind: "set-log-key", origin, key });
}

/** The contract that was deployed before; a new one when there is none, or the chain was lost. */
async function findOrDeployContract(
  evm: Evm,
  anvil: Anvil,
  path: string,
  { origin, receiptKey }: AnchoredLog,
): Promise<string> {
  const chain = { url: anvil.url, chainId: anvilChainId };
  const savedContract = await readFile(path, "utf8").then((text) => text.trim(), fallbackIf(isMissing, undefined));
  if (savedContract !== undefined) {
    try {
      return (await evm.connect({ ...chain, contract: savedContract })).contract;
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "POLICY_LEDGER") throw error;
    }
  }
  await rm(path, { force: true });
  const logs = [{ origin, publicKey: receiptKey }];
  const { contract } = await evm.deployContract({ ...chain, account: evm.createAccount(anvilAccountKey), logs });
  await writePrivateFile(path, `${contract}\n`);
  return contract;
}
