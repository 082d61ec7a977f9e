/** English words for a video's route, a fleet's vehicles, and the positions that go with a clip. */
export const route = {
  heading: "Route",
  source: "Positions from",
  noSource: "None",
  embedded: "The video itself",
  empty: "This file has no positions that this page can read.",
  offset: "The video begins at this second of the flight record",
  offsetByClocks: "Set by the two devices’ clocks. Correct it if the mark is not in step with the picture.",
  offsetUnknown: "The clocks do not show it, so both are taken to begin together. Correct it by the picture.",
  invalidOffset: "Enter a number of seconds, like 12.5 or -3.",
  vehicle: "Vehicle",
  allVehicles: "All vehicles",
  typeVehicle:
    "This recording is long, so only its beginning is drawn. Type the vehicle’s number as the feed gives it.",
  chooseVehicle: "To add a table and a map to the clip, choose a vehicle above.",
  vehicleTimes: (count: number): string => `The table and the map will have ${count} of its positions. First and last:`,
  noVehiclePositions: "The vehicle has no positions between these times.",
  otherVehicles: (count: number, names: string): string =>
    `The signed data also shows ${count === 1 ? "1 other vehicle" : `${count} other vehicles`}: ${names}. They cannot be removed without breaking the proof, so the recipient gets them too.`,
  tooLong: "That is too much for one table and map. Choose a shorter time. Nothing was exported.",
  include: "Add the positions, with a table and a map",
  embeddedNote: "The positions are a part of the video, so the clip has those of its seconds.",
  noPositions: "There are no positions between these times.",
  included: (from: string, to: string): string => `The positions from ${from} to ${to} go with the clip.`,
  wider: "That is more than the clip shows, since they were signed in larger pieces.",
  otherReadings: "So does everything else that the file recorded in that time.",
  reportFiles: "Positions",
};
