/** Recording devices and their reports. */

export type { DeviceRouteContext } from "../devices/device-routes.ts";
export { type Device, type Devices, loadDevices } from "../devices/devices.ts";
