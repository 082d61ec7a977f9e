/** English words of the notice on a notary that is closed. */
export const words = {
  behind: {
    heading: "This system lacks its newest registrations.",
    text: "You can still check documents. Records, searches and signing in are closed. Ask the agency.",
  },
  restored: {
    heading: "This system was restored from a backup.",
    text: "You can still check documents. Everything else is closed until an administrator has reopened it.",
  },
  "acts-to-repeat": {
    heading: "The registers are closed to the public for now.",
    text: "This system was restored from a backup, and the agency is repeating its latest work.",
  },
  forStaff: (time: string): string =>
    `If you shielded a name, sealed a record, erased, revoked or registered something after ${time}, do it again. Then tell an administrator.`,
  review: "Review and reopen",
};
