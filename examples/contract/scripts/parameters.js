// node scripts/parameters.js [OFFICE_KEY PARCEL]: prints the contract's parameters, as Ignition reads them.
import { readParameters } from "./desk.js";

console.log(JSON.stringify({ Permits: await readParameters(...process.argv.slice(2)) }, null, 2));
