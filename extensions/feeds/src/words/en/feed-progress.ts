/** English words for the progress of a feed's export. */
export const progress = {
  phases: {
    reading: "The export is being read.",
    taking: "The export’s records are being imported.",
    finishing: "The last step is running: corrections and alarms.",
  },
  read: (done: string): string => `Records read so far: ${done}.`,
  taken: (done: string, total: string): string => `Records done: ${done} of ${total}.`,
  timeLeft: (time: string): string => `Time left: about ${time}.`,
  timeUnknown: "Time left: not known yet.",
};
