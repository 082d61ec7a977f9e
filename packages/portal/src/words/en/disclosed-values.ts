/** English words for the values that a row's proof or a credential discloses. */
export const words = {
  row: {
    heading: (table: string, guard: string, scan: number): string => `Table ${table}, at scan ${scan} of ${guard}`,
    hidden: (count: number): string => (count === 1 ? "One column is hidden." : `${count} columns are hidden.`),
    none: "no value",
  },
  credential: {
    heading: (record: string, version: number): string => `Details from record ${record}, version ${version}`,
    hidden: (count: number): string => (count === 1 ? "One part is hidden." : `${count} parts are hidden.`),
    anybody: "Nothing shows that the person who presents it is its holder.",
    holder: "Its holder signed this presentation. It may be a copy of an earlier one.",
    yes: "yes",
    no: "no",
  },
};
