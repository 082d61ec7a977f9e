/** The library's `vouch`. */
import { submitVouchers } from "@attestry/core/client";
import { checkOptions, checkString } from "./arguments.ts";
import type { VouchedChange, VouchOptions } from "./types.ts";

export function vouch(changes: readonly VouchedChange[], options: VouchOptions): Promise<void> {
  checkOptions(options, { guard: "string", token: "string", timeout: "number" });
  const { guard: url, token, timeout = 10_000 } = options;
  checkString(url, "The option guard");
  checkString(token, "The option token");
  return submitVouchers({ url, token, timeout }, changes);
}
