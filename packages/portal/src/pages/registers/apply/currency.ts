/** The most likely currency: the record's, or the one that the user entered last. */
import type { RegisterRecord } from "@attestry/core/client";

const storageKey = "attestry.currency";

export function likelyCurrency(record: RegisterRecord | undefined): string {
  const used = record?.entries.find(({ currency }) => currency !== undefined)?.currency;
  try {
    return used ?? localStorage.getItem(storageKey) ?? "";
  } catch {
    return used ?? ""; // harmless: optional
  }
}

export function rememberCurrency(currency: string): void {
  try {
    if (currency !== "") localStorage.setItem(storageKey, currency);
  } catch {
    // harmless: optional; without storage the user chooses the currency again next time.
  }
}
