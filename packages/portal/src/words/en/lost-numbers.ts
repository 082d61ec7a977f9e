/** English words for the numbers that a restore has lost, and for recording such a document again. */

export const words = {
  notice: {
    heading: "Some records may be missing",
    period: (since: string, until: string): string =>
      `The office had a computer failure. What it recorded between ${since} and ${until} is listed only if it has been recorded again.`,
    exact: (numbers: string): string => `Lost numbers: ${numbers}.`,
    estimated: (numbers: string): string =>
      `Lost numbers: ${numbers}. The office does not know how many of these it gave out.`,
    range: (first: string, last: string): string => `${first} to ${last}`,
    advice:
      "A search that finds nothing does not show that nothing was recorded then. Ask the office before you rely on it.",
    numberHeading: (number: string): string => `${number} is among the lost numbers`,
    numberAdvice: "A document with this number may exist. If you have it, bring it to the office.",
  },
  recordedAgain: {
    heading: "Recorded again",
    text: (first: string, again: string): string =>
      `This document was recorded on ${first}, and keeps that number and time. The office lost it in a computer failure, and recorded it again from its stamped copy on ${again}.`,
    count: "Of these, recorded again without a fee",
  },
  counter: {
    summary: "Record a lost document again",
    intro: "It keeps its old number and time, and costs nothing. Ask for the stamped PDF that this office handed out.",
    drop: { label: "Drop the stamped copy here or", action: "choose the PDF" },
    heading: (number: string): string => `This is the lost document ${number}`,
    text: (recorded: string): string =>
      `Its stamped copy proves that it was recorded on ${recorded}. Type its index again. It keeps its number and time, and there is no fee.`,
    withheld: "Parts of it were not public. Shield the same names again. The image is withheld until you release it.",
    submit: "Record again",
  },
  faults: {
    copy_unsealed:
      "This file has no proof in it. Use the stamped PDF that the office handed out, not a scan or a print.",
    copy_changed: "This file was changed after it was stamped. Ask for the PDF as the office handed it out.",
    copy_foreign: "This office’s counter did not stamp this file, so it proves no number here.",
    copy_undated:
      "This file does not prove its time of recording. It is a certified or void copy, or an older version stamped it.",
    not_lost:
      "Its number is not among the lost numbers. If the office’s last number was given too low, ask your administrator to correct it.",
    number_taken: "The index has another entry under this number. Nothing was recorded. Tell the recorder.",
    ticket: "Drop the stamped copy again.",
  },
};
