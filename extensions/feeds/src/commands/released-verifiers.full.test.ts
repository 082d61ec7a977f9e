// Released verifiers accept what a feed has brought, and the papers of its records.
import assert from "node:assert/strict";
import { basename } from "node:path";
import { test } from "node:test";
import { createCounterClient } from "@attestry/core/client";
import { run, temporaryHome } from "../../../../packages/cli/test-kit/program.ts";
import { installVerifier, safeReleases } from "../../../../packages/cli/test-kit/released-verifier.ts";
import { browardExport, browardMapping, startFeedOffice, tiffOf, writeExport } from "../../test-kit/server/feeds.ts";

const register = "instruments";

for (const publishes of ["records", "proofs"] as const)
  test(`released verifiers accept the image, copy and extract of a feed of ${publishes}`, {
    skip: safeReleases.skip,
  }, async (t) => {
    const home = temporaryHome(t);
    const { server, staff, registrarToken, setUp, deliver } = await startFeedOffice(t);
    await setUp(register, browardMapping);
    await deliver(register, browardExport([{ number: "101" }]));
    await setUp(register, browardMapping, publishes);
    await deliver(register, browardExport([{ number: "101", grantor: "ESPARSA,MONA A", isCorrection: true }]));
    const papers = {
      "image.tif": tiffOf("101"),
      "copy.pdf": await createCounterClient(register, { url: server.url, token: registrarToken }).paper(
        "101",
        "certified-copy",
      ),
      "extract.pdf": (await staff.extract(register, "101")).pdf,
    };
    writeExport(home, papers);
    const made = await run(["trust", "new", "--out", "trust.json", "--server", server.url, "--data", server.data], {
      home,
    });
    assert.equal(made.code, 0, made.stderr);
    const names = Object.keys(papers);
    // An open alarm leaves them genuine, but no longer known to hold.
    await deliver(register, browardExport([{ number: "101", image: "swapped" }]));
    for (const name of names) {
      const { code, stdout } = await run(
        ["verify", name, "--in-force", "--trust", "trust.json", "--server", server.url],
        { home },
      );
      assert.notEqual(code, 0, name);
      if (publishes === "records") assert.match(stdout, /under\s+review/, name);
    }
    for (const archive of safeReleases.list()) {
      const verdicts = await installVerifier(archive, home)(names, "--server", server.url);
      // A register of proofs is not public, so its extract has hidden claims, which are too new for them.
      const extractVerdict = publishes === "records" ? "verified" : "incomplete";
      const expected = { "image.tif": "verified", "copy.pdf": "verified", "extract.pdf": extractVerdict };
      assert.deepEqual(verdicts, expected, basename(archive));
    }
  });
