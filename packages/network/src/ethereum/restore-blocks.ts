/**
 * Repairs a node of geth that fell back. If geth lacks the state of its newest block after an unclean stop, it returns to
 * an older block. It still stores the later blocks, but does not run them again, and would sign a new chain over them.
 */
import { execFile } from "node:child_process";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { AttestryError } from "@attestry/core";
import { looseObject, v } from "@attestry/core/internal/schema";
import { blockSchema, callRpc, readBlock } from "@attestry/ledger/internal/answers";
import { createRpcClient } from "@attestry/ledger/rpc";
import { logFileOf, type ProcessRecord, stopProcess } from "../node-process.ts";

const execFileAsync = promisify(execFile);
const childSchema = v.nullable(looseObject({ parentHash: v.string() }));

/**
 * Starts a node, and restores its blocks if it fell back.
 * @param start starts the node's process, which does not sign yet
 * @throws UNAVAILABLE_LEDGER if the blocks cannot be restored. The node is then stopped.
 */
export async function startWithAllBlocks(
  geth: string,
  folder: string,
  start: () => Promise<ProcessRecord>,
): Promise<ProcessRecord> {
  const record = await start();
  if (!(await hasFallenBack(record))) return record;

  await stopProcess(folder);
  await importStoredBlocks(geth, folder).catch((cause: unknown) => {
    throw fallbackError(folder, cause);
  });

  const restartedRecord = await start();
  if (!(await hasFallenBack(restartedRecord))) return restartedRecord;
  await stopProcess(folder);
  throw fallbackError(folder);
}

/** Whether the node stores a block after its newest one. */
async function hasFallenBack({ url }: ProcessRecord): Promise<boolean> {
  const rpc = createRpcClient(url);
  const { number, hash } = await readBlock(rpc, blockSchema);
  const child = await callRpc(rpc, childSchema, "eth_getBlockByNumber", `0x${(number + 1).toString(16)}`, false);
  // The later block may also have just arrived from another node.
  return child?.parentHash === hash && (await readBlock(rpc, blockSchema)).number === number;
}

async function importStoredBlocks(geth: string, folder: string): Promise<void> {
  // JSON-RPC does not tell the number of the last stored block.
  const log = await readFile(logFileOf(folder), "utf8");
  const lastBlock = [...log.matchAll(/Loaded most recent local header +number=([\d,]+)/g)].at(-1)?.[1];
  if (lastBlock === undefined) throw new Error("The node's log does not name its last block.");

  const file = join(folder, "blocks.rlp");
  const options = ["--datadir", folder, "--cache", "64"];
  await rm(file, { force: true }); // geth would append to the file of an interrupted repair
  await execFileAsync(geth, ["export", ...options, file, "1", lastBlock.replaceAll(",", "")]);
  await execFileAsync(geth, ["import", ...options, file]);
  await rm(file);
}

function fallbackError(folder: string, cause?: unknown): AttestryError {
  const message =
    `The chain in ${folder} fell back after an unclean stop, and its later blocks cannot be restored. ` +
    "If most other nodes have the whole chain, delete that folder and run this again. Otherwise start over with attestry network new.";
  return new AttestryError("UNAVAILABLE_LEDGER", message, { cause });
}
