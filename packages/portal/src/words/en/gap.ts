/** English words of the note on a restore, under a verdict's details. */
export const words = {
  restored: (time: string): string =>
    `The agency restored its records from a backup, and has used a new name for its audit trail since ${time}.`,
  maybeLost: "Its newest registrations may have been lost.",
  lost: (count: number): string => `At least ${count} ${count === 1 ? "registration was" : "registrations were"} lost.`,
  repeated: "It has confirmed that its staff redid the lost work.",
  notRepeated: "It has not yet confirmed that its staff redid the lost work.",
};
