import { applyForStep, approveStep, loadKey, notarize, verifyFile } from "attestry";

await notarize("resale.txt", { key: await loadKey(), store: true }); // writes resale.txt.proof
console.log((await verifyFile("resale.txt")).isReliable); // true

const [seller, buyer] = [await loadKey("diaz.pem"), await loadKey("moreau.pem")];
const change = { from: seller, to: buyer, name: "A. Moreau", instrument: ["resale.txt"] };
const sale = await applyForStep("land", "4711", "transfer", { key: seller, ...change });
await approveStep(sale, { key: buyer });
console.log((await approveStep(sale, { key: await loadKey("officer.pem") })).state); // registered
