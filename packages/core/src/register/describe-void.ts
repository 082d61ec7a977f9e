/** What papers and reports say of an instrument that a court has struck. */

/** @param order the number under which the court's order is recorded */
export function describeVoid(order: string, language: string): string {
  return language === "es"
    ? `NULO por la orden judicial inscrita con el número ${order}`
    : `VOID by the court order recorded as ${order}`;
}
