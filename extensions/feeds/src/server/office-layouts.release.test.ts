// Exports go in as real offices deliver them, for three nights each.
import assert from "node:assert/strict";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createFeedClient } from "@attestry/core/client";
import { tokenWith } from "../../../../packages/registers/test-kit/register.ts";
import { countsOf, startFeedOffice, writeExport } from "../../test-kit/server/feeds.ts";
import { judici, type OfficeLayout, officeLayouts } from "../../test-kit/server/office-layouts.ts";

async function deliverNights(t: TestContext, { feed, mapping, nights, hasOneFolder }: Omit<OfficeLayout, "first">) {
  const office = await startFeedOffice(t, { registers: feed === "cases" ? [] : [feed] });
  const { server, root, admin } = office;
  let officer = office.registrar;
  if (feed === "cases") {
    officer = createFeedClient({ url: server.url, token: await tokenWith(server, "custodian") });
    const { proposed } = await admin.propose(feed, { target: "cases", folder: feed, mapping });
    await officer.approve(feed, proposed?.proposal ?? "");
  } else await office.setUp(feed, mapping);
  const reports = await Array.fromAsync(nights.entries(), async ([index, files]) => {
    writeExport(join(root, feed, hasOneFolder ? "" : `night-${index + 1}`), files);
    let state = await admin.takeNow(feed);
    while (state.lastNight?.state === "running") state = await admin.takeNow(feed);
    return officer.getNight(feed, state.lastNight?.id ?? assert.fail(`no night: ${JSON.stringify(state.waiting)}`));
  });
  return { staff: office.staff, officer, reports };
}

for (const layout of officeLayouts)
  test(layout.name, async (t) => {
    const { feed, mapping, first } = layout;
    const { staff, officer, reports } = await deliverNights(t, layout);
    const others = mapping.scope === "full" && { unchanged: 2 };
    assert.deepEqual(reports.map(countsOf), [{ added: 2 }, { added: 1, ...others }, { alarming: 1, ...others }]);
    assert.deepEqual(
      (await officer.listAlarms(feed, { state: "open" })).map(({ number, kind }) => ({ number, kind })),
      [{ number: first.number, kind: "changed" }],
    );
    if (feed === "cases") return;
    const { fields, entries } = await staff.record(feed, first.number);
    const texts = [...fields.map(({ value }) => value), ...entries.map(({ name }) => name)];
    for (const value of first.values) assert.ok(texts.includes(value), `${value} is among ${texts.join(", ")}`);
  });

test(`${judici.name} is refused as XML`, async (t) => {
  const { reports } = await deliverNights(t, judici);
  for (const { night } of reports) {
    assert.equal(night.state, "unreadable");
    assert.deepEqual(night.unreadableTable, { file: "cases.xml", code: "xml" });
  }
});
