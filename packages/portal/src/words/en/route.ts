/** English words for a video's route, a fleet's vehicles, and the positions that go with a clip. */
export const route = {
  heading: "Route",
  source: "Positions from",
  noSource: "None",
  embedded: "The video itself",
  empty: "This file has no positions that this page can read.",
  offset: "The video begins at this second of the flight record",
  offsetByClocks: "Set by the two devices’ clocks. Correct it if the mark is out of sync with the video.",
  offsetUnknown:
    "The clocks do not show the offset, so both are assumed to start together. Adjust it to match the video.",
  invalidOffset: "Enter a number of seconds, like 12.5 or -3.",
  vehicle: "Vehicle",
  allVehicles: "All vehicles",
  typeVehicle:
    "This recording is long, so only its beginning is drawn. Type the vehicle’s number as it appears in the data.",
  chooseVehicle: "To add a table and a map to the clip, choose a vehicle above.",
  vehicleTimes: (count: number): string => `The table and the map will have ${count} of its positions. First and last:`,
  noVehiclePositions: "The vehicle has no positions between these times.",
  otherVehicles: (count: number, names: string): string =>
    `The signed data also shows ${count === 1 ? "1 other vehicle" : `${count} other vehicles`}: ${names}. They cannot be removed without breaking the proof, so the recipient gets them too.`,
  tooLong: "That is too much for one table and map. Choose a shorter time. Nothing was exported.",
  include: "Add the positions, with a table and a map",
  keepEmbedded: "Keep the video’s data tracks, with its positions",
  noPositions: "There are no positions between these times.",
  included: (from: string, to: string): string => `The positions from ${from} to ${to} go with the clip.`,
  wider: "That is more than the clip shows, since they were signed in larger pieces.",
  otherReadings: "Everything else that the file recorded in that time is included too.",
  reportFiles: "Positions",
};
