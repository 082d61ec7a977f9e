/** The signed routes to which the chapter on video leads. The drone flies when a visitor first asks for its route. */
import { writeFileSync } from "node:fs";
import { AttestryError } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import type { DemoContext } from "../stage/demo-context.ts";
import { deviceNames, enrollDevice, recordOnDevice, reportDevices } from "./county-devices.ts";
import { busRoute, droneRoute, toCoordinates } from "./county-survey.ts";

type Vehicle = "bus" | "drone";

const routes = { bus: busRoute, drone: droneRoute };

/** Signs and stores a trip that ended just now, as GPX 1.1. */
export function recordRoute(context: DemoContext, vehicle: Vehicle): Promise<void> {
  const points = routes[vehicle].map((point, index, route) => {
    const [longitude, latitude] = toCoordinates(point);
    const time = new Date(Date.now() - (route.length - index) * 5000).toISOString();
    return `<trkpt lat="${latitude}" lon="${longitude}"><time>${time}</time></trkpt>`;
  });
  const name = deviceNames[vehicle];
  const head = `<gpx version="1.1" creator="${name}" xmlns="http://www.topografix.com/GPX/1/1"><trk><trkseg>`;
  const lines = ['<?xml version="1.0" encoding="UTF-8"?>', head, ...points, "</trkseg></trk></gpx>\n"];
  writeFileSync(context.resolvePath(`files/${name}.gpx`), lines.join("\n"));
  return recordOnDevice(context, vehicle, `files/${name}.gpx`, "1k");
}

/** Returns the portal's page of that vehicle's route, and records a route first if none is stored. */
export async function prepareRoutePage(context: DemoContext, vehicle: Vehicle): Promise<{ path: string }> {
  const vault = createVaultClient(context.getAdminConnection());
  const findId = async (): Promise<string | undefined> =>
    (await vault.find({ device: deviceNames[vehicle], withoutParts: true })).objects.at(-1)?.id;
  if ((await findId()) === undefined) {
    await enrollDevice(context, vehicle);
    await recordRoute(context, vehicle);
    await reportDevices(context);
  }
  const id = await findId();
  if (id === undefined) throw new AttestryError("NOT_FOUND", `No route of ${deviceNames[vehicle]} is stored.`);
  return { path: `/vault/${id}` };
}
