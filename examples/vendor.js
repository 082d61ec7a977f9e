import { download, notarize, revoke } from "attestry";

const token = process.env.ATTESTRY_TOKEN;
const record = { token, subject: "2026-17", store: true };
const first = await notarize("permit.pdf", record); // or bytes, a Blob, a stream
console.log((await download(first, { token })).isReliable); // true; the content is in .bytes

const second = await notarize("permit-2.pdf", { ...record, supersedes: { proof: first, reason: "corrected" } });
await revoke(second, { token, reason: "issued in error" });
console.log((await download(second.index, { token })).standing.reason); // revoked
