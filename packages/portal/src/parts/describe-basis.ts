/** What a good verdict rests on, as one sentence for its Details. */
import type { Report, VouchedBy } from "@attestry/core";
import type { confirmations } from "../words/en/confirmations.ts";

export function describeBasis(
  words: (typeof confirmations)["vouched"],
  { signer, time }: VouchedBy,
  notAfter: Pick<NonNullable<Report["notAfter"]>, "independent"> | undefined,
  keeper: string = words.unnamedKeeper,
): string {
  // The agency's own witness or ledger adds nothing to its word.
  const clock = notAfter?.independent === false ? "log" : time;
  if (signer === "log" && clock === "log") return words.keeperAlone(keeper);
  return words.sentence(words.signer(keeper)[signer], words.time(keeper)[clock]);
}
