/**
 * The kinds of ledgers that a log can be anchored on: a contract on an EVM chain, a Corda network, a time stamp authority,
 * or a local chain on this machine.
 */
import { randomBytes } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { type Anvil, anvilAccountKey, anvilChainId, fundOnAnvil, startAnvil } from "@attestry/ledger";
import type { EvmAccount, EvmRegisterOptions } from "@attestry/ledger/evm";
import { writePrivateFile } from "../keys/private-file.ts";
import { createTimeStampLedger } from "../tsa/ledger.ts";
import type { AnchoredLog, LedgerConfig, OpenLedger, RegisterHost, Schedule } from "./ledger-config.ts";

/** Some 1,400 anchors on a busy day; on a consortium's own chain they cost only storage. */
export const defaultSchedule: Schedule = { everyMs: 60_000, everyEntries: 1_000_000 };

type Evm = typeof import("@attestry/ledger/evm");

/** The driver loads slowly, so it is loaded on first use. */
const loadEvm = (): Promise<Evm> => import("@attestry/ledger/evm");

export interface EvmLedgerSettings extends Partial<Schedule> {
  /** Of the node; may contain a user name and password. */
  readonly url: string;
  /** The chain that the node must be on. Default: the one that it reports at first contact. */
  readonly chainId?: number;
  readonly contract: string;
  /** The account, a writer of the contract. */
  readonly account: EvmAccount;
  readonly finality?: "finalized" | number;
}

/** @throws USAGE for an invalid address */
export function evmLedger(options: EvmLedgerSettings): LedgerConfig {
  const { url, account, finality } = options;
  const contract = checkContract(options.contract);
  const registers = Promise.withResolvers<RegisterHost>();
  return {
    registers: registers.promise,
    name: `${hostOf(url)} ${contract}`,
    kind: "ledger",
    url,
    ...scheduleOf(options),
    async open(): Promise<OpenLedger> {
      const evm = await loadEvm();
      const { createEvmLedger, readChainId } = evm;
      const chainId = options.chainId ?? (await readChainId(url));
      registers.resolve(registerHost(evm, { url, chainId, account, finality }, contract));
      // The same for every node of the chain and every spelling of the address.
      const name = `chain ${chainId} ${contract.toLowerCase()}`;
      const ledger = createEvmLedger({
        name,
        url,
        chainId,
        contract,
        account,
        ...(finality === undefined ? {} : { finality }),
      });
      return { ledger, about: { chainId, contract, account: account.address } };
    },
  };
}

/** Reasons for which a register needs a new contract: there is none at its address, or one of another version. */
const gone: readonly string[] = ["no-contract", "other-contract"];

/** @param consortium the anchors' contract, whose members decide about the rules too @param deployer as that of `options` */
function registerHost(
  evm: Evm,
  options: EvmRegisterOptions,
  consortium: string,
  deployer: () => Promise<EvmAccount> = async () => options.account,
): RegisterHost {
  return {
    async openRegister(known, log) {
      const isHere = known !== undefined && known.chainId === options.chainId;
      try {
        if (isHere) return await evm.openRegisterLedger(options, `0x${known.contract}`, log);
      } catch (error) {
        if (!isAttestryError(error) || !gone.includes(String(error.data["reason"]))) throw error;
      }
      const deployed = await evm.deployRegister({ ...options, account: await deployer() }, consortium);
      return evm.openRegisterLedger(options, deployed, log);
    },
  };
}

function checkContract(text: string): string {
  if (/^0x[0-9a-fA-F]{40}$/.test(text)) return text;
  throw new AttestryError("USAGE", `"${text}" is not a contract address: 0x and 40 hexadecimal digits.`);
}

function hostOf(text: string): string {
  const url = URL.parse(text);
  if (url !== null && /^https?:$/.test(url.protocol)) return url.host;
  throw new AttestryError("USAGE", `"${text}" is not an address like https://node.example.gov.`);
}

export interface CordaLedgerSettings extends Partial<Schedule> {
  /** Of the bridge beside the member's node. */
  readonly url: string;
  /** The bridge's. */
  readonly token: string;
  /** PEM: who issued the bridge's TLS certificate. Default: the system's authorities. */
  readonly tlsRoots?: string | undefined;
}

/** @throws USAGE for an invalid address */
export function cordaLedger({ url, token, tlsRoots, ...schedule }: CordaLedgerSettings): LedgerConfig {
  const open: LedgerConfig["open"] = async ({ receiptKey }) =>
    (await import("@attestry/ledger/corda")).connectCorda({ url, token, tlsRoots, logKey: receiptKey });
  return { name: `Corda through ${hostOf(url)}`, kind: "ledger", ...scheduleOf(schedule), open };
}

export interface TimeStampAuthoritySettings extends Partial<Schedule> {
  readonly url: string;
  /** DER certificates; the authority's must lead to one of them. */
  readonly roots: readonly Uint8Array[];
}

/** @throws USAGE for an invalid address */
export function timeStampAuthority(options: TimeStampAuthoritySettings): LedgerConfig {
  const { url, roots } = options;
  const shown = `${hostOf(url)}${new URL(url).pathname}`; // a query may hold a secret
  const name = `tsa ${shown}`; // stored with the anchors: never change it
  const open = async (): Promise<OpenLedger> => ({
    ledger: createTimeStampLedger({ name, url, roots }),
    about: { url: shown },
  });
  return { name, kind: "authority", ...scheduleOf(options), open };
}

function scheduleOf({ everyMs, everyEntries }: Partial<Schedule>): Schedule {
  return { everyMs: everyMs ?? defaultSchedule.everyMs, everyEntries: everyEntries ?? defaultSchedule.everyEntries };
}

export interface LocalLedgerSettings {
  /** Folder of the chain. */
  readonly folder: string;
  /**
   * Default: 30,000. The first anchor is made at once; each later one takes some 3.5 kB of disk and memory permanently.
   */
  readonly everyMs?: number;
}

/**
 * An Ethereum chain of one node on this machine, with the contract deployed. It shows how anchoring works; as evidence
 * it is worth no more than this machine's own word.
 */
export function localLedger({ folder, everyMs = 30_000 }: LocalLedgerSettings): LedgerConfig {
  const { everyEntries } = defaultSchedule;
  const registers = Promise.withResolvers<RegisterHost>();
  const open: LedgerConfig["open"] = (log) => openLocal(folder, log, registers.resolve);
  return { name: "local", kind: "ledger", isLocal: true, everyMs, everyEntries, registers: registers.promise, open };
}

async function openLocal(folder: string, log: AnchoredLog, host: (host: RegisterHost) => void): Promise<OpenLedger> {
  const anvil = await startAnvil({ folder });
  try {
    const evm = await loadEvm();
    const contract = await localContract(evm, anvil, join(folder, "contract"), log);
    const account = evm.createAccount(anvilAccountKey);
    const { url } = anvil;
    const at = { url, chainId: anvilChainId, contract };
    await followLogKey(evm, await evm.connect(at), account, log);
    // Each from an account of its own: on a chain that was lost and made anew, a register never finds another's address.
    const deployer = async (): Promise<EvmAccount> => {
      const fresh = evm.createAccount(randomBytes(32));
      await fundOnAnvil(anvil, fresh.address);
      return fresh;
    };
    host(registerHost(evm, { url, chainId: anvilChainId, account, finality: 0 }, contract, deployer));
    const ledger = evm.createEvmLedger({ name: "local", ...at, account, finality: 0 });
    return { ledger, about: { ...at, account: account.address }, close: () => anvil.close() };
  } catch (error) {
    await anvil.close();
    throw error;
  }
}

/** After the log's keys were replaced. The account is the contract's only member, so it decides alone. */
async function followLogKey(
  evm: Evm,
  at: Awaited<ReturnType<Evm["connect"]>>,
  account: EvmAccount,
  { origin, receiptKey }: AnchoredLog,
): Promise<void> {
  const key = evm.keyCoordinates({ publicKey: receiptKey });
  if (await evm.hasOtherLogKey(at, origin, key))
    await evm.proposeAction(at, account, { kind: "set-log-key", origin, key });
}

/** The contract that was deployed before; a new one when there is none, or the chain was lost. */
async function localContract(
  evm: Evm,
  anvil: Anvil,
  path: string,
  { origin, receiptKey }: AnchoredLog,
): Promise<string> {
  const at = { url: anvil.url, chainId: anvilChainId };
  const known = await readFile(path, "utf8").then((text) => text.trim(), () => undefined); // biome-ignore format: one line
  if (known !== undefined) {
    try {
      return (await evm.connect({ ...at, contract: known })).contract;
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "POLICY_LEDGER") throw error;
    }
  }
  await rm(path, { force: true });
  const logs = [{ origin, publicKey: receiptKey }];
  const { contract } = await evm.deployContract({ ...at, account: evm.createAccount(anvilAccountKey), logs });
  await writePrivateFile(path, `${contract}\n`);
  return contract;
}
