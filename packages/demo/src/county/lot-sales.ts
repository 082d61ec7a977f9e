/** A builder sells its new houses one by one, so that a sale always waits for the visitor's signature. */
import { AttestryError, decodeBase64Url, encodeHex, sha256 } from "@attestry/core";
import { type ApplicationSummary, createRegisterClient } from "@attestry/core/client";
import { createChangeDraft } from "@attestry/core/internal/draft";
import { encodeStep, signApproval } from "@attestry/core/register";
import type { DemoContext } from "../stage/demo-context.ts";
import { renderPaper } from "./county-papers.ts";
import { createResident, loadCharacter } from "./county-people.ts";
import { type Parcel, parcels } from "./county-survey.ts";
import { buildersLots } from "./fill-land.ts";
import { describeInstrument } from "./instruments.ts";

export interface WaitingSale {
  readonly application: number;
  readonly parcel: Parcel;
}

/**
 * A sale that lacks only that person's signature. If there is none, a new one is lodged.
 * @throws CONFLICT_EXISTS when the builder has nothing left to sell
 */
export async function findWaitingSale(context: DemoContext, lastSigner: "maria" | "registrar"): Promise<WaitingSale> {
  const client = createRegisterClient(context.getAdminConnection());
  const maria = await loadCharacter(context, "maria");
  const { applications } = await client.applications("land", { state: "waiting" });
  const isAwaited = ({ name, missing = [], objections = [], requests = [] }: ApplicationSummary): boolean =>
    name === "transfer" &&
    objections.length + requests.length === 0 &&
    missing.length === 1 &&
    (lastSigner === "maria" ? missing[0]?.party === maria.party : missing[0]?.as === "officer");
  for (const parcel of buildersLots) {
    const sale = applications.find((application) => application.record === parcel.number && isAwaited(application));
    if (sale !== undefined) return { application: sale.application, parcel };
  }
  const builder = await loadCharacter(context, "builder");
  for (const parcel of buildersLots.filter(({ number }) => !applications.some(({ record }) => record === number))) {
    const { holders } = await client.record("land", parcel.number);
    if (holders[0]?.party === builder.party)
      return { application: await lodgeSale(context, parcel, lastSigner), parcel };
  }
  throw new AttestryError("CONFLICT_EXISTS", "All new houses are sold. For a new county, delete the demo's folder.");
}

async function lodgeSale(context: DemoContext, parcel: Parcel, lastSigner: "maria" | "registrar"): Promise<number> {
  const client = createRegisterClient(context.getAdminConnection());
  const seller = await loadCharacter(context, "builder");
  const isForMaria = lastSigner === "maria";
  const buyer = isForMaria ? await loadCharacter(context, "maria") : createResident(300 + parcels.indexOf(parcel));
  const dollars = 1000 * Math.round(0.3 * parcel.area);
  const deed = await renderPaper(
    describeInstrument({ kind: "deed", grantor: seller.name, grantee: buyer.name, parcel, dollars }),
  );
  const draft = createChangeDraft();
  const step = encodeStep({
    register: "land",
    rules: (await client.rules("land")).hash,
    record: parcel.number,
    version: (await client.record("land", parcel.number)).version,
    applicant: seller.party,
    name: "transfer",
    change: draft.moveShare({ party: seller.party }, buyer.party, [1, 1], buyer.name),
    instruments: [encodeHex(sha256(deed))],
    at: { number: 0, time: 0 },
  });
  const { application, step: lodgedStep } = await client.apply("land", step, draft.values);
  const hash = encodeHex(sha256(decodeBase64Url(lodgedStep)));
  await client.approve("land", application, await signApproval(hash, seller.signer));
  await client.addDocument("land", application, deed, `Deed for ${parcel.address}.pdf`);
  const { signer } = isForMaria ? await loadCharacter(context, "registrar") : buyer;
  await client.approve("land", application, await signApproval(hash, signer));
  return application;
}
