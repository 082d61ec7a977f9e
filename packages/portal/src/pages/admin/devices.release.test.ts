// An administrator enrolls recorders, sees which has a problem, and revokes a lost one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createDeviceClient, type DeviceReport, type DeviceState } from "@attestry/core/client";
import { createIssuer, refusal } from "../../../../server/test-kit/notary.ts";
import { look, openBrowser, openPage, startPortal, tabTo, widths } from "../../../test-kit/browser.ts";
import { assessDevice } from "./device-health.ts";

const well: DeviceReport = {
  time: "2026-12-18T16:00:00Z",
  problems: [],
  sources: 1,
  recording: 1,
  waiting: 1,
  waitedFor: 1,
  uploads: 0,
  uploadBytes: 0,
  diskFree: 90,
  diskSize: 100,
};

test("a recorder's state follows from its health and the content of its last report", () => {
  const now = Date.parse(well.time);
  const ago = (hours: number): string => new Date(now - hours * 3_600_000).toISOString();
  const judge = (device: Partial<DeviceState>): string[] => {
    const { state, problems } = assessDevice({ name: "cam-7", enrolledAt: ago(100), ...device }, now);
    return [state, ...problems.map(({ kind }) => kind)];
  };
  assert.deepEqual(judge({ health: "new" }), ["new"]);
  assert.deepEqual(judge({ health: "silent" }), ["trouble", "unstarted"]);
  assert.deepEqual(judge({ health: "silent", isUnenrolled: true }), ["trouble", "unenrolled"]);
  assert.deepEqual(judge({ health: "working", lastSeen: ago(0), report: well }), ["recording"]);
  assert.deepEqual(judge({ health: "away", lastSeen: ago(30), report: well }), ["away"]);
  assert.deepEqual(judge({ health: "stopped", lastSeen: ago(30), report: well }), ["stopped"]);
  assert.deepEqual(judge({ health: "silent", lastSeen: ago(1), report: well }), ["trouble", "silent"]);
  const bad = { ...well, recording: 0, waitedFor: 90_000, diskFree: 4 };
  const all = ["trouble", "sources", "unregistered", "disk", "behind"];
  assert.deepEqual(judge({ health: "failing", lastSeen: ago(0), report: bad, clockAhead: -60 }), all);
  assert.deepEqual(judge({ health: "failing", report: { ...well, problems: ["Refused."] } }), ["trouble", "other"]);
});

test("a recorder that is off or offline is not said to have no backlog and no problem", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  let behindMs = 600_000;
  const server = await startPortal(t, { clock: () => Date.now() - behindMs });
  const admin = createDeviceClient({ url: server.url, token: server.token });
  const { token } = await admin.enrol((await admin.invite("cam-7")).code, createIssuer().signer.publicKey);
  await createDeviceClient({ url: server.url, token }).report(well);
  behindMs = 0;
  const page = await openPage(t, server.makePortalLink());
  assert.ok(page);
  await page.goto(`${server.url}/admin/devices`);
  assert.match(await page.locator(".fleet tbody tr").innerText(), /Off or offline.*Not known\s+Not known/s);
  await page.getByText("Devices: 1. With a problem: 0. Off or offline: 1.").waitFor();
});

test("a device that was never enrolled has a problem, until it is marked as a spare", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  let behindMs = 25 * 3_600_000;
  const server = await startPortal(t, { clock: () => Date.now() - behindMs });
  await createDeviceClient({ url: server.url, token: server.token }).invite("cam-7");
  behindMs = 0;
  const page = await openPage(t, server.makePortalLink());
  assert.ok(page);
  await page.goto(`${server.url}/admin/devices`);
  await page.getByText("It was added, but never enrolled.").waitFor();
  await page.getByText("Set how long a device may be off").click();
  await page.locator("#silence-device").selectOption("cam-7");
  await page.locator("#silence-length").selectOption("unlimited");
  await look(page, "admin-devices-unenrolled");
  await page.getByRole("button", { name: "Save the time" }).click();
  await page.getByText("There are no cameras or other devices yet.").waitFor();
});

test("a code enrolls a recorder, the one with a problem comes first, and a lost one is revoked as of a time", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const page = await openPage(t, server.makePortalLink());
  assert.ok(page);
  await page.goto(`${server.url}/admin/devices`);
  await page.getByText("There are no cameras or other devices yet.").waitFor();
  await look(page, "admin-devices-none");
  await page.getByText("Enroll a new device").click();
  await page.getByRole("button", { name: "Create a code" }).click();
  await page.locator("#device-name:focus[aria-invalid=true]").waitFor();
  await page.getByLabel("Name of the device").fill("cam-7");
  await page.getByLabel("It may be silent for").selectOption("15 minutes: it is always on");
  await look(page, "admin-devices-new");
  await page.getByRole("button", { name: "Create a code" }).click();
  const command = (await page.locator(".secret .key").textContent()) ?? "";
  const [, code = "", url = ""] = /^attestry devices enroll (atd_[\w-]+) --server (\S+)$/.exec(command) ?? [];
  // Hide the enrollment code, since the screenshot is saved.
  await page.locator(".secret .key").evaluate((key) => key.replaceChildren("attestry devices enroll atd_…"));
  await look(page, "admin-devices-code");

  const enrol = async (given: string, report: Partial<DeviceReport>) => {
    const { token } = await createDeviceClient({ url }).enrol(given, createIssuer().signer.publicKey);
    const device = createDeviceClient({ url, token });
    await device.report({ ...well, time: new Date().toISOString(), ...report });
    return device;
  };
  await enrol(code, { uploads: 2, uploadBytes: 340e6 });
  const other = await createDeviceClient({ url, token: server.token }).invite("drone-2");
  const lost = await enrol(other.code, {
    diskFree: 1,
    problems: ["The disk is almost full.", "dock: A.MP4 is cut short."],
  });
  await page.reload();
  await page.getByText("Devices: 2. With a problem: 1.").waitFor();
  const [first = "", second = ""] = await page.locator(".fleet tbody tr").allInnerTexts();
  assert.match(first, /^drone-2\s+Has a problem.*Nothing.*Its disk is almost full\. Connect it so that/s);
  assert.match(first, /A\.MP4 is cut short/, "a message that the page does not explain is unfolded");
  assert.match(second, /^cam-7\s+Recording.*Recordings to upload: 2 \(340 MB\).*None/s);
  assert.match(first, /Warning after 7 days/);
  assert.match(second, /Warning after 15 minutes/);
  await page.getByText("Set how long a device may be off").click();
  await page.locator("#silence-device").selectOption("cam-7");
  await look(page, "admin-devices");
  await page.getByRole("button", { name: "Save the time" }).click();
  await page.getByText("Warning after 4 days").waitFor();

  await page.setViewportSize(widths.phone);
  await page.goto(`${server.url}/admin/devices?lang=es`);
  await page.getByText("Su disco está casi lleno.").waitFor();
  await tabTo(page, ".maker:last-of-type summary");
  await page.keyboard.press("Enter");
  await tabTo(page, "#device-which", 1);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await tabTo(page, "#device-lost", 1);
  await page.keyboard.type("18"); // an incomplete date must be refused, not treated as "now"
  await page.getByLabel("Motivo").fill("robado de un coche");
  const revoke = page.locator(".maker button.usa-button--secondary");
  await revoke.press("Enter");
  await page.locator("#device-lost:focus:invalid").waitFor();
  await page.getByLabel("Perdido desde").fill("2999-01-01T00:00");
  await revoke.press("Enter");
  await page.getByText("Indique una hora que no esté en el futuro.").waitFor();
  await page.getByLabel("Perdido desde").fill("2020-01-02T16:00");
  await look(page, "admin-devices-phone-es");
  await revoke.press("Enter");
  await page.getByText("Revocados (1)").waitFor();
  const revoked = server.notary.issuers.list().find(({ issuer }) => issuer === "drone-2")?.revoked;
  assert.deepEqual([revoked?.reason, revoked?.at], ["robado de un coche", Date.parse("2020-01-02T16:00Z") / 1000]);
  await assert.rejects(lost.report(well), refusal("POLICY_UNAUTHORISED"));

  const { id = "" } = server.notary.issuers.list().find(({ issuer }) => issuer === "cam-7") ?? {};
  await server.notary.issuers.revoke(id, "lost");
  await page.reload();
  await page.getByText("Revocar un dispositivo perdido").click();
  await page.locator("#device-which").selectOption("cam-7");
  await page.getByLabel("Perdido desde").fill("2020-01-02T16:00");
  await page.getByLabel("Motivo").fill("perdido");
  await revoke.press("Enter");
  await page.getByText("esa hora no se puede cambiar").waitFor();
  await page.getByLabel("Perdido desde").fill("");
  await revoke.press("Enter");
  await page.getByText("Revocados (2)").waitFor();
});
