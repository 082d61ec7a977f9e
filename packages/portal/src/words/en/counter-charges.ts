/** English words of the counter for fees, withheld kinds, void documents and a scan's pages. */
export const words = {
  charge: {
    price: "Price, or amount of the loan",
    priceHint: "What the tax is charged on.",
    needsPrice: "Enter an amount like 350,000.00, or 0 if nothing was paid.",
    exemptions: "Exemptions",
    reason: (exemption: string): string => `Reason for “${exemption}”`,
    reasonHint: "It is printed on the receipt. The public does not see it.",
    needsReason: "Say why the document is exempt.",
    incomplete: "The total follows when the price and any reason are entered.",
    bill: "Fees",
    total: "Total",
    exemptCount: (count: number): string => `Exempt documents: ${count}`,
  },
  access: {
    withholdImage: "Withhold the image from the public",
    notices: {
      "image-withheld": "The image of this kind of document is not online. The office gives out copies.",
      entitled:
        "This kind of document is for entitled persons only. The public gets neither its names nor its image. Entitled persons can ask the office for a copy.",
    },
  },
  voiding: {
    heading: "Void",
    text: "A court has struck this document. It stays in the index, and has no effect.",
    openOrder: (order: string): string => `See the court’s order, ${order}`,
    voidedBy: "Void by order",
    voids: "Makes void",
    title: "Mark as void by a court’s order",
    order: "Number of the recorded order",
    orderHint: "To undo this, mark the order as a wrong reference in a correction.",
    needsOrder: "Record the court’s order first, and enter its number here.",
    note: (order: string): string => `Struck by the court’s order ${order}`,
    submit: "Mark as void",
  },
  pages: {
    turn: "Turn this page",
    remove: "Remove this page",
    restore: (page: number): string => `Put back page ${page} of the scan`,
    enlarge: "Enlarge",
    shrink: "Show the whole page",
    enlarged: "The enlarged page",
  },
  chargeFaults: {
    fee_changed: "The fees have changed, and nothing is recorded yet. Check the total, and press Record again.",
    price: "The fees have changed, and nothing is recorded yet. Enter the price, and press Record again.",
    exemption: "The exemptions have changed, and nothing is recorded yet. Check them, and press Record again.",
    restricted_kind: "No image of this kind of document is public.",
  },
};
