/** English words of the pages that file corrections for a whole import. */

export const words = {
  reason: {
    label: "Reason",
    hint: "It stays in each record’s history. Leave out personal details.",
    missing: "Say what went wrong.",
  },
  awaiting: (count: number): string =>
    count === 1 ? "1 record awaits approval" : `${count.toLocaleString("en")} records await approval`,
  approvers: "A record changes only after two officials have approved.",
  openSet: "Open the applications",
  interrupted: "Filing stopped partway. File again: nothing is filed twice.",
};
