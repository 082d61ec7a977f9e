// node approve.js APPLICATION KEY.pem
import { approveStep, loadKey, readApplication } from "attestry";

const [number, keyPath] = process.argv.slice(2);
const key = await loadKey(keyPath);
const application = await readApplication("land", Number(number), { key });
// These, and the application's name and record, come from the bytes that approveStep signs.
for (const line of [...application.changes, ...(application.details ?? [])]) console.log(line);

if (application.ledgerEffect !== undefined && application.ledgerEffect !== "confirmed")
  console.log("This program approves nothing whose effect on the ledger is not confirmed.");
else if (application.name === "charge") {
  const { state } = await approveStep(application, { key });
  console.log(`Application ${number}: ${state}`);
} else console.log("This program approves only charges.");
