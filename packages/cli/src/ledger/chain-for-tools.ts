/** What a developer's tool, such as Hardhat, must know of a chain. */
import type { AnchorTargetSummary } from "@attestry/core/client";
import type { ChainDescription } from "@attestry/network";
import { isLoopback } from "../settings/cli-settings.ts";

type ReachableChain = ChainDescription & { readonly url: string };

export function describeForTools({ url, chainId, evmVersion, anchors }: ReachableChain): string {
  const contract = anchors === undefined ? "" : `, anchors' contract ${anchors}`;
  return `URL ${url}, chain id ${chainId}, EVM version ${evmVersion}${contract}`;
}

/** The notary's status gives this name to the built-in chain alone. */
export const isBuiltInChain = ({ name }: Pick<AnchorTargetSummary, "name">): boolean => name === "local";

/** Undefined for any other ledger, and until the built-in chain has started. */
export function findBuiltInChain({ name, about }: AnchorTargetSummary): ReachableChain | undefined {
  const { url, chainId, evmVersion, contract } = about ?? {};
  if (!isBuiltInChain({ name }) || typeof url !== "string" || !URL.canParse(url) || !isLoopback(url)) return undefined;
  if (typeof chainId !== "number" || typeof evmVersion !== "string" || typeof contract !== "string") return undefined;
  return { url, chainId, evmVersion, anchors: contract };
}
