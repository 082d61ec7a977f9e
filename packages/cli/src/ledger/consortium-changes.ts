/** Changes that a contract's members decide together: how users type them, and how they are shown for approval. */
import { AttestryError, decodeHex, keyThumbprint, type PublicKey, publicKey, thumbprintUri } from "@attestry/core";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import type { ConsortiumAction, Hex, LogKey, Proposal } from "@attestry/ledger/evm";
import { parseOptionValue } from "../settings/cli-settings.ts";
import { readPublicKey } from "../settings/public-key.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { readPinnedLog } from "./pinned-log.ts";

type Evm = typeof import("@attestry/ledger/evm");

/** Identifies a log, either by its notary's address or by its name and key. */
export interface LogOptions {
  readonly notary?: string;
  readonly origin?: string;
  readonly logKey?: string;
  /** The folder with the pinned keys. */
  readonly data?: string;
}

export interface LogIdentity {
  readonly origin: string;
  readonly publicKey: PublicKey;
}

const argumentsByChange = {
  "add-member": ["a member's address"],
  "remove-member": ["a member's address"],
  "add-writer": ["a member's address", "an account's"],
  "remove-writer": ["an account's address"],
  "set-log-key": [],
} as const;

type ChangeName = keyof typeof argumentsByChange;

/** @throws USAGE, and the errors of finding the log */
export async function parseChange(
  evm: Evm,
  name: string,
  addresses: readonly string[],
  options: LogOptions,
  output: Output,
): Promise<ConsortiumAction> {
  if (!isChange(name))
    throw new AttestryError(
      "USAGE",
      `"${name}" is not a change. The changes are ${Object.keys(argumentsByChange).join(", ")}.`,
    );
  const expectedArgs = argumentsByChange[name];
  if (addresses.length !== expectedArgs.length) {
    const usage =
      expectedArgs.length === 0 ? "no address, but --notary, or --origin and --log-key" : expectedArgs.join(" and ");
    throw new AttestryError("USAGE", `${name} takes ${usage}.`);
  }
  if (name === "set-log-key") return { kind: name, ...(await readLogKey(evm, options, output)) };
  const [firstAddress = "0x", secondAddress = "0x"] = addresses.map((text) => parseAddress(evm, text));
  switch (name) {
    case "add-writer":
      return { kind: name, member: firstAddress, account: secondAddress };
    case "remove-writer":
      return { kind: name, account: firstAddress };
    default:
      return { kind: name, member: firstAddress };
  }
}

function isChange(name: string): name is ChangeName {
  return Object.hasOwn(argumentsByChange, name);
}

function parseAddress(evm: Evm, text: string): Hex {
  try {
    return evm.parseAddress(text);
  } catch (cause) {
    throw new AttestryError("USAGE", sanitize((cause as Error).message), { cause });
  }
}

async function readLogKey(evm: Evm, options: LogOptions, output: Output): Promise<{ origin: string; key: LogKey }> {
  const { origin, publicKey } = await findLog(options, output);
  return { origin, key: evm.keyCoordinates({ publicKey }) };
}

/** @throws USAGE, UNAVAILABLE_SERVER, VERIFY_UNTRUSTED */
export async function findLog(options: LogOptions, output: Output): Promise<LogIdentity> {
  const { notary, origin, logKey } = options;
  if (notary !== undefined && origin === undefined && logKey === undefined) return readPinnedLog(options, output);
  if (notary === undefined && origin !== undefined && logKey !== undefined)
    return { origin, publicKey: parseOptionValue("--log-key", () => readPublicKey(logKey)) };
  throw new AttestryError("USAGE", "Specify the log: --notary URL, or --origin NAME and --log-key KEY.");
}

/** A proposal's id. @throws USAGE */
export function parseProposalId(text: string): Hex {
  if (/^0x[0-9a-fA-F]{64}$/.test(text)) return text as Hex;
  throw new AttestryError("USAGE", `"${sanitize(text)}" is not a proposal's id: 0x and 64 hexadecimal digits.`);
}

/** Describes the whole change, for members who are asked to approve it. */
export function describeChange(change: ConsortiumAction | undefined): string {
  if (change === undefined) return "a call that this version does not know";
  switch (change.kind) {
    case "add-writer":
      return `add-writer ${change.account} of ${change.member}`;
    case "remove-writer":
      return `remove-writer ${change.account}`;
    case "set-log-key":
      return sanitize(`set-log-key ${describeKey(change.key)} for ${change.origin}`);
    default:
      return `${change.kind} ${change.member}`;
  }
}

/** The key's RFC 9679 thumbprint, as in /v1/status and trust files. */
export function describeKey({ x, y }: LogKey): string {
  const point = decodeHex(`04${x.slice(2)}${y.slice(2)}`.toLowerCase());
  return thumbprintUri(keyThumbprint(publicKey("ES256", point)));
}

/** The state of a proposal. */
export function describeApprovals({ approvals, deadline }: Proposal, memberCount: number): string {
  return `${approvals} of ${memberCount} members have approved; more than half are required, until ${formatZonedTime(deadline)}`;
}
