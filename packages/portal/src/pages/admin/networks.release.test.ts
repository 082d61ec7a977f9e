// An administrator sees the notary's ledger network, and creates a new one with the form.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { createNetworkPlanner } from "../../../../cli/src/serve/network-planner.ts";
import {
  checkAccessibility,
  checkNoSideways,
  openBrowser,
  openPage,
  screenshot,
  startPortal,
} from "../../../test-kit/browser.ts";

const node = { member: "county", region: "east", height: 4711, peers: 3, healthy: true, problem: null };
const stopped = { ...node, height: null, peers: null, healthy: false, problem: "It does not run. Start it." };

test("the form says which failures a planned network survives, and offers its files", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const status = async () => [
    { ...node, name: "county-1" },
    { ...stopped, name: "court-1" },
  ];
  const server = await startPortal(t, { networks: { ...createNetworkPlanner(undefined), status } });
  const page = await openPage(t, server.makePortalLink());
  assert.ok(page);
  await page.goto(`${server.url}/admin/networks`);
  await page.getByText("Block 4,711, 3 connections").waitFor();
  await page.getByText("It does not run.").waitFor();

  await page.getByRole("button", { name: "Check fault tolerance" }).click();
  await page.getByText("Name at least one organization.").waitFor();
  await page.getByLabel("Organizations").fill("county, court, police, County");
  await page.getByLabel("Regions").fill("usgovvirginia, usgovarizona");
  await page.getByRole("button", { name: "Check fault tolerance" }).click();
  await page.getByText('"county" is named twice.').waitFor();
  await page.getByLabel("Organizations").fill("county, court, police, state");
  await page.getByRole("button", { name: "Check fault tolerance" }).click();
  await page.getByText("The smallest plan that goes on has 6 nodes in 3 regions.").waitFor();
  await page
    .getByLabel("Deployment target")
    .selectOption({ label: "Azure: the nodes, a server, portal, database and storage" });
  await page.getByLabel("Regions").fill("usgovvirginia, usgovarizona, usgovtexas");
  await page.getByRole("button", { name: "Check fault tolerance" }).click();
  await page.getByText("usgovtexas: county-3, court-3, police-3, state-3").waitFor();
  await page.getByText("It keeps running when any region is lost.").waitFor();
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "admin-networks");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Create and download the files" }).click(),
  ]);
  const names = execFileSync("tar", ["-tvzf", await download.path()], { encoding: "utf8" });
  assert.match(names, /-rw-r--r-- .* azure\/court\/mainTemplate\.json/);
  assert.match(names, /-rw------- .* network\/keys\/state\/state-1\.key/);
});
