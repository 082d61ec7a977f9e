/** English words for each register's last number after a restore. */

export const words = {
  heading: "The last numbers",
  text: "No number may be given out twice. If you are sure of a register’s last number, from a daily report, a receipt or an email, enter it before the staff continue. Otherwise leave it empty: the register then skips enough numbers to be safe.",
  labels: {
    instrument: (register: string): string => `${register}: last instrument or rejection`,
    application: (register: string): string => `${register}: last application number`,
  },
  known: (number: string): string => `The highest known number is ${number}.`,
  noneKnown: "None is known. Enter 0 if there was none.",
  skips: (number: string): string => `Without an answer, it skips to about ${number}.`,
  answered: (number: string): string => `Saved. The next number is ${number}.`,
  save: "Save",
  faults: {
    form: "Enter the number as it is printed, or only its last digits.",
    too_low: "That is below the highest known number.",
    too_high: "That is too high to be the last number. Check it.",
    gone_on: "A later number has been given out since, so this can no longer be changed.",
  },
};
