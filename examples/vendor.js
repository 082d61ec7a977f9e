import { readFile } from "node:fs/promises";
import { notarize, revoke, verifyFile } from "attestry";

const token = process.env.ATTESTRY_TOKEN;
const permit = await readFile("permit.pdf"); // or an upload, or a database's column
const { proof } = await notarize(permit, { token, subject: "2026-17" }); // keep these bytes
console.log((await verifyFile(permit, { proof })).isReliable); // true

await revoke(proof, { token, reason: "issued in error" });
console.log((await verifyFile(permit, { proof })).isReliable); // false
