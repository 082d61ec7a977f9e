/** Words for a visitor whose trust file differs from the one that the office publishes. */
export const outdatedTrust = {
  heading: "Your trust file may be outdated",
  intro: "The office now publishes another file.",
  askWitness: "Ask that witness whether this is right. An office that rewrites its records would drop its witness too.",
  fingerprint: "Its fingerprint is:",
  announced: "Fingerprint from the office's announcement",
  hint: "Take it from an official notice or letter, and not from this page.",
  replace: "Replace my trust file",
  unread: "The office's present trust file could not be read. Ask the office whether yours is outdated.",
  problems: {
    fingerprint: "That is not this file's fingerprint. Check what you typed, or ask the office.",
    lostLog: "The new file lacks keys that yours has, or the report of their theft. Ask the office why.",
    unsaved: "This browser could not save the file.",
  },
};
