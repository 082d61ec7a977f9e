/**
 * The chaincode that stores anchors on a Hyperledger Fabric channel. Every organisation runs it beside its peers. A
 * result counts once the peers of more than half of them have signed it.
 *
 * `anchor` reads no state, because Fabric invalidates a transaction when another one has changed what it read. Instead
 * each transaction writes its own state key, which includes the log's key and the root hash. So nobody can replace or
 * hide an anchor: two roots of one size are both stored, and if an anchor is sent twice, the earlier one counts.
 *
 *     sent    origin, log's key, size, root, transaction    what `find` and `newest` read
 *     anchor  origin, "proof", size, root                   what verifiers look for in the transaction; never read here
 *     anchor  origin, log's key, size, root                 what the first version stored; read, and never written
 */
import { createHash, createPublicKey, verify } from "node:crypto";
import { type Context, Contract } from "fabric-contract-api";

/** A stored anchor, as `newest` and `find` give it. */
interface StoredAnchor {
  readonly size: number;
  /** Hexadecimal. */
  readonly root: string;
  /** Seconds since 1970. */
  readonly time: number;
  /** The id of the transaction that stored it. */
  readonly transaction: string;
  /** MSP ID of the organisation that sent it. */
  readonly organisation: string;
}

/**
 * The maximum difference in seconds between a transaction's time and a peer's clock. Because of this limit, an
 * endorsement also confirms the time.
 */
const longestDifference = 60;

export class Anchors extends Contract {
  constructor() {
    super("anchors");
  }

  /**
   * Stores a checkpoint.
   * @param size the tree size, in decimal digits
   * @param root 64 hexadecimal digits
   * @param key the log's ES256 key: 04, x and y, in hexadecimal
   * @param signature the log's signature over `anchorMessage`: r and s, in hexadecimal
   */
  async anchor(
    ctx: Context,
    origin: string,
    size: string,
    root: string,
    key: string,
    signature: string,
  ): Promise<void> {
    const { stub, clientIdentity } = ctx;
    const organisation = clientIdentity.getMSPID();
    const writers = process.env["ATTESTRY_WRITERS"]?.split(",") ?? [organisation];
    if (!writers.includes(organisation))
      throw new Error(`${organisation} may not write anchors here (ATTESTRY_WRITERS).`);
    const parts = keyParts(origin, key, size);
    if (!/^[0-9a-f]{64}$/.test(root)) throw new Error("The root hash is not 64 hexadecimal digits.");
    if (!isSignedByLog(anchorMessage(stub.getChannelID(), origin, size, root), key, signature))
      throw new Error("The signature is not the log's.");
    const time = Number(String(stub.getTxTimestamp().seconds));
    const difference = Math.round(time - Date.now() / 1000);
    if (Math.abs(difference) > longestDifference)
      throw new Error(`The sender's clock and this peer's differ by ${Math.abs(difference)} seconds.`);
    const transaction = stub.getTxID();
    const value = Buffer.from(JSON.stringify({ time, transaction, organisation }));
    await stub.putState(stub.createCompositeKey("sent", [...parts, root, transaction]), value);
    await stub.putState(stub.createCompositeKey("anchor", [...parts.with(1, "proof"), root]), value);
  }

  /** The log's anchors of that size, as a JSON list: one, unless the log signed two histories. */
  async find(ctx: Context, origin: string, key: string, size: string): Promise<string> {
    return JSON.stringify(await readAnchors(ctx, keyParts(origin, key, size)));
  }

  /** The log's largest anchor, as a JSON list of one or none. */
  async newest(ctx: Context, origin: string, key: string): Promise<string> {
    const largest = await readAnchors(ctx, keyParts(origin, key, "1").slice(0, 2));
    return JSON.stringify(largest.slice(0, 1));
  }
}

/**
 * What the log signs to have a checkpoint anchored on this channel: no other message that the log signs has this
 * prefix.
 */
function anchorMessage(channel: string, origin: string, size: string, root: string): string {
  return `attestry/fabric-anchor/v1\n${channel}\n${origin}\n${size}\n${root}\n`;
}

/**
 * The parts of a composite key: the origin, the SHA-256 of the log's key, and the size, inverted so that larger trees
 * sort first.
 */
function keyParts(origin: string, key: string, size: string): string[] {
  if (origin === "" || origin.length > 500 || /[\n\0]/.test(origin)) throw new Error("That is no log's origin.");
  if (!/^04[0-9a-f]{128}$/.test(key)) throw new Error("The key is not 04, x and y of P-256 in hexadecimal.");
  if (!/^[1-9]\d{0,15}$/.test(size) || !Number.isSafeInteger(Number(size))) throw new Error("That is no tree's size.");
  const thumbprint = createHash("sha256").update(Buffer.from(key, "hex")).digest("hex");
  return [origin, thumbprint, String(Number.MAX_SAFE_INTEGER - Number(size)).padStart(16, "0")];
}

function isSignedByLog(message: string, key: string, signature: string): boolean {
  const coordinate = (from: number): string => Buffer.from(key.slice(from, from + 64), "hex").toString("base64url");
  try {
    const jwk = { kty: "EC", crv: "P-256", x: coordinate(2), y: coordinate(66) };
    const publicKey = createPublicKey({ key: jwk, format: "jwk" });
    const raw = { key: publicKey, dsaEncoding: "ieee-p1363" } as const;
    return verify("sha256", Buffer.from(message), raw, Buffer.from(signature, "hex"));
  } catch {
    return false; // the key is not a point on the curve
  }
}

/** The largest anchors whose composite keys start with `parts`. For each root hash, only the earliest is returned. */
async function readAnchors(ctx: Context, parts: readonly string[]): Promise<StoredAnchor[]> {
  const found = [...(await readLargest(ctx, "anchor", parts)), ...(await readLargest(ctx, "sent", parts))];
  found.sort((a, b) => b.size - a.size || a.time - b.time);
  const largest = found.filter(({ size }) => size === found[0]?.size);
  return [...Map.groupBy(largest, ({ root }) => root).values()].flatMap((same) => same.slice(0, 1));
}

async function readLargest({ stub }: Context, type: string, parts: readonly string[]): Promise<StoredAnchor[]> {
  const found: StoredAnchor[] = [];
  for await (const { key, value } of stub.getStateByPartialCompositeKey(type, [...parts])) {
    const [, , descending, root = ""] = stub.splitCompositeKey(key).attributes;
    const size = Number.MAX_SAFE_INTEGER - Number(descending);
    if (size < (found[0]?.size ?? 0)) break;
    found.push({
      size,
      root,
      ...(JSON.parse(Buffer.from(value).toString("utf8")) as Omit<StoredAnchor, "size" | "root">),
    });
  }
  return found;
}

export const contracts: readonly (typeof Contract)[] = [Anchors];
