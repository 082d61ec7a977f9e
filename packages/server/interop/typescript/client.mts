// client.mts FOLDER: registers, finds and uploads FOLDER/deed with a generated client alone, and saves its proof.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { client } from "./notary/client.gen.js";
import * as api from "./notary/index.js";

process.chdir(process.argv[2] ?? ".");
client.setConfig({ baseUrl: process.env.NOTARY_URL, auth: process.env.NOTARY_TOKEN });
const sure = { throwOnError: true } as const;
const content = readFileSync("deed");
const statement = new Blob([readFileSync("statement.cose")]);

await api.registerStatement({ ...sure, body: statement });
const hash = createHash("sha256").update(content).digest("hex");
const [{ index }] = (await api.findEntries({ ...sure, query: { hash } })).data.entries;
writeFileSync("deed.proof", await (await api.getProof({ ...sure, path: { index } })).data.bytes());

const tus = { "Tus-Resumable": "1.0.0" };
const { response } = await api.createUpload({ ...sure, headers: { ...tus, "Upload-Length": content.length } });
const path = { id: response.headers.get("location")?.split("/").at(-1) ?? "" };
for (const offset of [0, 1000]) {
  const body = new Blob([content.subarray(offset, offset + 1000)]);
  await api.appendToUpload({ ...sure, path, headers: { ...tus, "Upload-Offset": offset }, body });
}
const stored = await api.commitUpload({ ...sure, path, body: statement });
const read = await api.getContent({ ...sure, path: { ref: stored.data.id } });
assert.ok(content.equals(await read.data.bytes()));
assert.equal((await api.getEntry({ path: { index: 1e9 } })).error?.code, "NOT_FOUND");
console.log(`entry ${index}, ${stored.data.size} bytes`);
