/**
 * Preloaded into a command to set its clock $CLOCK_AHEAD seconds ahead of the machine's. With $CLOCK_LEAPS the clock is
 * correct at first, jumps ahead at SIGUSR2, and is correct again after the next SIGUSR2.
 */
const { now } = Date;
const seconds = Number(process.env["CLOCK_AHEAD"]);
let ahead = process.env["CLOCK_LEAPS"] === undefined ? seconds : 0;
Date.now = (): number => now() + ahead * 1000;
process.on("SIGUSR2", () => {
  ahead = seconds - ahead;
});
