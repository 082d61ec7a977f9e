/** The gas that an anchor usually uses on a chain, for estimates of cost. */
import { generateKeyPairSync, hash, sign } from "node:crypto";
import type { Rpc } from "./rpc-client.ts";

const anchorGas = { withPrecompile: 70_000n, withoutPrecompile: 300_000n };
/** The address of the precompile that checks P-256 signatures (EIP-7951). */
const precompileAddress = `0x${"100".padStart(40, "0")}`;

/** Has the precompile check a valid signature. A chain without it answers with no bytes. @throws UNAVAILABLE_LEDGER */
export async function readAnchorGas(rpc: Rpc): Promise<bigint> {
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const message = Buffer.from("probe");
  const input = Buffer.concat([
    hash("sha256", message, "buffer"),
    sign("sha256", message, { key: privateKey, dsaEncoding: "ieee-p1363" }),
    publicKey.export({ type: "spki", format: "der" }).subarray(-64),
  ]);
  const response = await rpc.ask("eth_call", [{ to: precompileAddress, data: `0x${input.toString("hex")}` }, "latest"]);
  const hasPrecompile = "result" in response && /^0x0*1$/.test(String(response.result));
  return hasPrecompile ? anchorGas.withPrecompile : anchorGas.withoutPrecompile;
}
