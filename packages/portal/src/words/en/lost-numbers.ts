/** English words for the numbers that a restore has lost, and for recording such a document again. */

export const words = {
  notice: {
    heading: "Some records may be missing",
    period: (since: string, until: string): string =>
      `The agency had a computer failure. What it recorded between ${since} and ${until} is listed only if it has been recorded again.`,
    exact: (numbers: string): string => `Lost numbers: ${numbers}.`,
    estimated: (numbers: string): string =>
      `Lost numbers: ${numbers}. The agency does not know how many of these it gave out.`,
    range: (first: string, last: string): string => `${first} to ${last}`,
    advice:
      "A document from that period may exist even if a search finds nothing. Ask the agency before you rely on the search.",
    numberHeading: (number: string): string => `${number} is among the lost numbers`,
    numberAdvice: "A document with this number may exist. If you have it, bring it to the agency.",
  },
  recordedAgain: {
    heading: "Recorded again",
    text: (first: string, again: string): string =>
      `This document was recorded on ${first}, and keeps that number and time. The agency lost it in a computer failure, and recorded it again from its stamped copy on ${again}.`,
    count: "Of these, recorded again without a fee",
  },
  counter: {
    summary: "Record a lost document again",
    intro: "It keeps its old number and time, and costs nothing. Ask for the stamped PDF that this agency handed out.",
    drop: { label: "Drop the stamped copy here or", action: "choose the PDF" },
    heading: (number: string): string => `This is the lost document ${number}`,
    text: (recorded: string): string =>
      `Its stamped copy proves that it was recorded on ${recorded}. Enter its index data again. It keeps its number and time, and there is no fee.`,
    withheld: "Parts of it were not public. Shield the same names again. The image is withheld until you release it.",
    submit: "Record again",
  },
  faults: {
    copy_unsealed:
      "This file has no proof in it. Use the stamped PDF that the agency handed out, not a scan or a print.",
    copy_changed: "This file was changed after it was stamped. Ask for the PDF as the agency handed it out.",
    copy_foreign: "This agency did not stamp this file, so it proves no number here.",
    copy_undated:
      "This file does not prove its time of recording. It is a certified or void copy, or an older version stamped it.",
    not_lost:
      "Its number is not among the lost numbers. If the last number entered after the restore was too low, ask your administrator to correct it.",
    number_taken: "The index has another entry under this number. Nothing was recorded. Tell the recorder.",
    ticket: "Drop the stamped copy again.",
  },
};
