/** The name in lower case, without accents and punctuation. */
export function normalizeName(name: string): string {
  return name
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .replace(/[\p{P}\s]+/gu, " ")
    .trim()
    .toLowerCase();
}
