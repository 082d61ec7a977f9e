/** The ceiling on a ledger's fees, and what anchoring costs. */
import { AttestryError } from "@attestry/core";
import { settingsByName } from "@attestry/platform/internal/settings-schema";

/** @throws USAGE */
export function parseMaxGasPrice(text: string | undefined): string | undefined {
  const format = settingsByName.get("maxGasPrice")?.format;
  if (text === undefined || format?.test(text)) return text;
  throw new AttestryError("USAGE", `--max-gas-price takes ${format?.expectedText}, not "${text}".`);
}

/** The smallest monthly cost that is shown, in whole coins. A lower cost means that the chain has no real fees. */
const minShownCost = 0.000001;

/** Undefined on a chain without fees. */
export function describeMonthlyCost({ monthlyCost = 0 }: { readonly monthlyCost?: number }): string | undefined {
  if (monthlyCost < minShownCost) return undefined;
  return `up to ${monthlyCost} ETH (or the chain's own coin) a month for anchors, at today's price; --anchor-every changes it`;
}
