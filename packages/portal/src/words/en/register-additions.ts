/** English words for what a version of a register's rules adds. */
export const additions = {
  field: (label: string, isPublic: boolean): string =>
    `New field “${label}”, which ${isPublic ? "anyone can read" : "is not public"}`,
  option: (label: string, field: string): string => `New option “${label}” for “${field}”`,
};
