/** Every kind of content, with every fate, in every place that shows a verdict: all places agree. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { sampleCases } from "../../../core/test-kit/runs.ts";
import { builtPortal } from "../../../portal/test-kit/browser.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { befall, type Fate, fates, kinds, type Made, type Stage } from "../../test-kit/exhibits.ts";
import {
  askPdfRoute,
  contentPlaces,
  noPlaces,
  openReader,
  type Reader,
  readCertificate,
  readEntryPage,
  type Shown,
} from "../../test-kit/places.ts";

type Scene = Stage & Reader;

/** Undefined if the place is not shown such content, or cannot know of such a fate. */
type Place = (made: Made, scene: Scene) => Promise<Shown | undefined>;

/** Pages and certificates of entries never see the content, so the other kinds are plain files to them. */
const ofEntries = ["deed.bin", "extract.pdf", "birth.sd-jwt", "row.json", "camera.mp4"];
const isOfEntry = ({ name }: Made, { fate }: Scene) => fate !== "altered" && ofEntries.includes(name);
/** The notary knows neither the reader's clock nor which guards the reader trusts. */
const isKnownToNotary = ({ name }: Made, { fate }: Scene) =>
  !fate.startsWith("status") && !(name === "row.json" && fate === "signer not entitled");

const places: Readonly<Record<string, Place>> = {
  ...contentPlaces,
  "route for PDFs": async (made, scene) => (isKnownToNotary(made, scene) ? askPdfRoute(made, scene) : undefined),
  "entry's page": async (made, scene) => (isOfEntry(made, scene) ? readEntryPage(made.entry, scene) : undefined),
  async "vault's page"(made, scene) {
    if (made.stored === undefined || !isOfEntry(made, scene)) return undefined;
    await scene.page.goto(`${scene.server.url}/vault/${made.stored}`);
    const verdict = await scene.page.locator("[data-verdict]").getAttribute("data-verdict");
    assert.equal(await scene.page.locator(".verdict").count(), verdict === "verified" ? 0 : 1);
    return { verdicts: { "": verdict ?? "" } };
  },
  certificate: async (made, scene) =>
    isOfEntry(made, scene) && isKnownToNotary(made, scene) ? readCertificate(made.entry, scene) : undefined,
};

async function setScene(t: TestContext, fate: Fate): Promise<[Scene, Map<string, Made>]> {
  const days = fate === "status old" ? -2 : fate === "status in the future" ? 30 : 0;
  const clock = (): number => Date.now() + days * 86_400_000;
  const server = await startVaultServer(t, { portal: await builtPortal(), clock });
  const stage = { server, fate, now: () => Math.floor(clock() / 1000) };
  const all = new Map<string, Made>();
  for (const [kind, make] of Object.entries(kinds)) all.set(kind, await make(stage));
  const reader = await openReader(t, stage, {
    ...(days !== 0 && { maxStatusAge: 3600 }),
    ...(fate === "signer not entitled" && { guards: [{ name: "rows", issuer: "https://it.kent.example.gov" }] }),
  });
  await befall(stage, [...all.values()]);
  return [{ ...stage, ...reader }, all];
}

for (const [fate, verdict] of sampleCases(Object.entries(fates) as [Fate, string][], 2))
  test(`${fate}: every place says ${verdict} of every kind of content`, { skip: noPlaces }, async (t) => {
    const [scene, all] = await setScene(t, fate);
    const wrong: string[] = [];
    for (const [name, place] of Object.entries(places))
      for (const [kind, made] of all) {
        // Nothing was registered with a forged code's facts.
        const expected = made.paper && fate === "signer not entitled" ? "not_found" : verdict;
        const verdicts = (await place(made, scene))?.verdicts;
        if (verdicts !== undefined && verdicts[made.member ?? ""] !== expected)
          wrong.push(`${kind}, ${name}: ${JSON.stringify(verdicts)}`);
      }
    assert.deepEqual(wrong, []);
  });
