import assert from "node:assert/strict";
import { test } from "node:test";
import { plan, withAnswers } from "../../test-kit/tables.ts";

async function areaOf(text: string, area?: object): Promise<number | string | undefined> {
  const mapping = area && { number: "APN", holder: "Owner", parcel: "APN", ...area };
  const { records, refused } = await plan(`APN,Owner,${text}`, { hasHolders: true, ...(mapping && { mapping }) });
  return records[0]?.parcels?.[0]?.area ?? withAnswers(refused[0]);
}

test("an area in columns of larger and smaller units is read whole", async () => {
  assert.equal(await areaOf("Area,,\n,,Ha,Ares,Ca\n1,Al Ash,2,30,15"), 23_015);
  assert.equal(await areaOf("ha,a,m²\n1,Al Ash,,45,10"), 4510);
  assert.equal(await areaOf("Acres,Roods,Perches\n1,Al Ash,2,3,15"), 11_508);
  assert.match(String(await areaOf("A,R,P\n1,Al Ash,2,7,15", { area: ["A", "R", "P"] })), /"7" is not a part/);
});

test("a mapping that names one part of an area is asked about the others", async () => {
  const roll = "Acres,Roods,Perches\n1,Al Ash,2,3,15";
  assert.match(
    String(await areaOf(roll, { area: "Acres", keep: ["Roods", "Perches"] })),
    /"area":\["Acres","Roods","Perches"\]/,
  );
  assert.equal(await areaOf(roll, { area: "Acres", ignore: ["Roods", "Perches"] }), 8094);
});

test("one area in two units is not added up", async () => {
  assert.equal(await areaOf("Area ha,Area m2\n1,Al Ash,2,20000"), 20_000);
  assert.equal(await areaOf("Area ha,Area m2\n1,Al Ash,0.5,5000"), 5000);
  assert.equal(await areaOf("Area ha,Building m2\n1,Al Ash,2,150"), 20_000);
});
