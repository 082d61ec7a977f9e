/** The form in which case numbers are compared: `CR 26/0047` is `cr-26-47`. Empty without a letter or digit. */
export function normalizeCaseNumber(number: string): string {
  const words =
    number
      .normalize("NFKC")
      .toLowerCase()
      .match(/\d+|[\p{L}\p{M}]+/gu) ?? [];
  return words.map((word) => word.replace(/^0+(?=\d)/, "")).join("-");
}
