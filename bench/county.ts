/**
 * Times the command-line import of a county's parcels (one file, with outlines in feet), and then requests for the
 * index map around those parcels.
 */
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { createRegisterClient } from "@attestry/core/client";
import { type Bench, type Figure, measureSeconds, median, percentile } from "./figure.ts";
import { peakMegabytes, startNotary } from "./notary-process.ts";

const attestryPath = join(import.meta.dirname, "../node_modules/.bin/attestry");
const parcelsPerRow = 300;

export const benchCounty: Bench = async ({ folder, quick }) => {
  const count = quick ? 3000 : 100_000;
  const name = `county of ${count} parcels`;
  const file = join(folder, "county.geojson");
  const data = join(folder, "county");
  const features = Array.from({ length: count }, (_, index) => featureOf(index));
  const crs = { type: "name", properties: { name: "urn:ogc:def:crs:EPSG::2272" } };
  writeFileSync(file, JSON.stringify({ type: "FeatureCollection", crs, features }));
  const notary = await startNotary(data, ["--no-ledger"]);
  try {
    let commandPeak = 0;
    const importSeconds = await measureSeconds(async () => {
      const run = promisify(execFile)(attestryPath, [
        "register",
        "import",
        "land",
        file,
        "--server",
        notary.url,
        "--data",
        data,
        "--json",
      ]);
      const timer = setInterval(() => {
        commandPeak = Math.max(commandPeak, peakMegabytes(run.child.pid));
      }, 100);
      const { imported, warnings } = JSON.parse((await run.finally(() => clearInterval(timer))).stdout);
      if (imported !== count || warnings !== undefined)
        throw new Error(`${imported} parcels were imported, or with warnings`);
    });
    const stranger = createRegisterClient({ url: notary.url });
    const times: number[] = [];
    for (let index = 0; index < (quick ? 20 : 200); index++) {
      const number = numberOf((index * 7919) % count);
      const fetchNeighbours = async (): Promise<void> => {
        if ((await stranger.neighbours("land", number)).length < 3) throw new Error(`${number} lacks neighbours`);
      };
      times.push(1000 * (await measureSeconds(fetchNeighbours)));
    }
    const memoryFigure = (processName: string, value: number): Figure => ({
      name: `${name}: most memory of ${processName}`,
      value,
      unit: "MB",
      target: { of: "value", atMost: 500 },
    });
    return [
      {
        name: `${name}: import`,
        value: count / importSeconds,
        unit: "parcels/s",
        target: { of: "value", atLeast: 1500 },
      },
      memoryFigure("the command", commandPeak),
      memoryFigure("the notary", peakMegabytes(notary.pid)),
      { name: `${name}: index map, median`, value: median(times), unit: "ms", target: { of: "value", atMost: 100 } },
      { name: `${name}: index map, p99`, value: percentile(times, 0.99), unit: "ms" },
    ];
  } finally {
    await notary.stop();
  }
};

const numberOf = (index: number): string => `T${String(index).padStart(6, "0")}`;

/** A lot of 80 by 120 feet with eight outline points, rotated against the grid as real streets are. */
function featureOf(index: number): object {
  const corners = [
    [0, 0],
    [0.5, 0],
    [1, 0],
    [1, 0.5],
    [1, 1],
    [0.5, 1],
    [0, 1],
    [0, 0.5],
    [0, 0],
  ] as const;
  const ring = corners.map(([x, y]) => {
    const east = 80 * ((index % parcelsPerRow) + x);
    const north = 120 * (Math.floor(index / parcelsPerRow) + y);
    return [2_700_000 + 0.96 * east - 0.28 * north, 275_000 + 0.28 * east + 0.96 * north];
  });
  const number = numberOf(index);
  return {
    type: "Feature",
    properties: {
      number,
      holder: `Holder ${number}`,
      share: "1",
      parcel: `P-${number}`,
      area: 892,
      address: `${index} Mill Lane`,
    },
    geometry: { type: "Polygon", coordinates: [ring] },
  };
}
