// A court reads the index and the declaration on paper, where no verdict is shown.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { decodeUtf8 } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { ffmpeg, withoutFfmpeg } from "../../../agent/test-kit/videos.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { startDiscloser, unpack, wishFor } from "../../test-kit/disclosure.ts";

test("the papers say which exhibit is a redacted copy, of what, and by whom", { skip: withoutFfmpeg }, async (t) => {
  const [server, path] = [await startDiscloser(t), join(temporaryFolder(t), "talk.wav")];
  ffmpeg("-f", "lavfi", "-i", "sine=d=2:r=8000", path);
  const { id, entryIndex } = await server.store(readFileSync(path), { subject: "room-2/talk.wav" });
  const vault = createVaultClient({ url: server.url, token: await server.tokenFor("T. Ortiz", "custodian") });
  const recipe = { boxes: [], mutes: [{ reason: "a name", from: 0, to: 1 }] };
  const copyId = await vault.redact(id, { purpose: "discovery", recipe });
  await (await server.ask("GET", `/v1/objects/${copyId}/content`)).bytes();
  const { key, exhibits, purpose } = wishFor([copyId, id]);
  const made = await server.sender.export({ key, exhibits, purpose });
  const files = await unpack(await (await server.ask("GET", `/v1/packages/${made.id}`)).bytes());
  for (const name of ["index.html", "declaration.html", "exhibit-001/custody-report.html"]) {
    const text = decodeUtf8(files.get(name) ?? assert.fail(name)).replaceAll(/(<[^>]*>)+/g, "|");
    assert.deepEqual(text.match(/Redacted copy of(\|[^|]*){3}/g), [
      `Redacted copy of|registration ${entryIndex}|Redacted by (the signer’s word)|T. Ortiz (token)`,
    ]);
  }
});
