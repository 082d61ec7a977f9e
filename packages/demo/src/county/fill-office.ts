/** What the tour's first screen does not need: the staff, their morning's work, and the work that waits for them. */

import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { createAccessClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import type { DemoContext } from "../stage/demo-context.ts";
import type { OfficeTask } from "../stage/office-filling.ts";
import { reportDevices } from "./county-devices.ts";
import { makeRecoveryKeys, setCertifyingSentences } from "./county-offices.ts";
import { type CharacterRole, characterNames, staffRoles } from "./county-people.ts";
import { fillBirths } from "./fill-births.ts";
import { fileCrashCase, fileSmallCases, recordMoreEvidence } from "./fill-cases.ts";
import { fillCourt } from "./fill-court.ts";
import { recordMorning, sendFraudAlert, setUpRecorder, storeOldScans } from "./fill-recorder.ts";
import { findWaitingSale } from "./lot-sales.ts";
import { setUpAnnex } from "./nightly-export.ts";
import { signIn } from "./passkeys.ts";
import { runAudit } from "./run-audit.ts";
import { guardTaxPayments } from "./tax-payments.ts";

export function listOfficeTasks(context: DemoContext): OfficeTask[] {
  const tasks = [
    setUpRecorder,
    setUpAnnex,
    hireStaff,
    fillBirths,
    fillCourt,
    setCertifyingSentences,
    storeOldScans,
    recordMorning,
    sendFraudAlert,
    lodgeSales,
    recordMoreEvidence,
    fileSmallCases,
    fileCrashCase,
    reportDevices,
    guardTaxPayments,
    completeChecklist,
    runFirstAudit,
  ];
  return tasks.map((task) => () => task(context));
}

async function hireStaff(context: DemoContext): Promise<void> {
  const staff = createStaffClient(context.getAdminConnection());
  for (const [role, roles] of Object.entries(staffRoles) as [CharacterRole, readonly string[]][]) {
    const { link } = await staff.invite(characterNames[role], roles);
    await signIn(context, role, new URL(link).hash.slice(1));
  }
}

async function lodgeSales(context: DemoContext): Promise<void> {
  await findWaitingSale(context, "registrar");
  await findWaitingSale(context, "maria");
}

/** The items that an office can complete on one computer. */
async function completeChecklist(context: DemoContext): Promise<void> {
  const access = createAccessClient(await signIn(context, "administrator"));
  for (const { problem } of await access.sendTestNotice()) if (problem !== undefined) throw new Error(problem);
  await makeRecoveryKeys(context);
  await context.notary.getChainUrl(); // the trust file names the chain
  const fingerprint = encodeHex(sha256(encodeUtf8((await access.checklist()).trustFile)));
  await access.markTrustPublished(fingerprint, "https://larkspur.example.gov/trust.json");
}

/** It may have findings, if a visitor has played the insider already. Its page then shows them. */
async function runFirstAudit(context: DemoContext): Promise<void> {
  await runAudit(context);
}
