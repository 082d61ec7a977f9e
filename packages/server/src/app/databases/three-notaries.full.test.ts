// Several notaries are one office: the server's own stories run against three notaries on one PostgreSQL, and each request
// goes to the next. The gate runs a sample. The tier for releases runs all, and checks that they reach every route.
// ATTESTRY_TEST_STORIES=WORD runs only the stories whose path has that word.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { tierOf } from "../../../../../scripts/test/tiers.ts";
import { isFullDepth, sampleCases, skipUnlessRelease } from "../../../../core/test-kit/runs.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { findStories, type Story } from "../../../test-kit/cluster/find-stories.ts";
import { runStories, type StoryResult } from "../../../test-kit/cluster/run-stories.ts";
import { unreachedRoutes } from "../../../test-kit/cluster/unreached-routes.ts";
import { withRoutes } from "../../../test-kit/http/routes.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import type { Networks } from "../networks.ts";

// Each notary opens up to 24 connections, and some stories have several offices.
const postgres = postgresForTests(["max_connections=500", "autovacuum=off"]);
const chosenWord = process.env["ATTESTRY_TEST_STORIES"];

function chooseStories(): Story[] {
  const stories = findStories();
  if (chosenWord !== undefined) return stories.filter(({ name }) => name.includes(chosenWord));
  if (isFullDepth()) return stories;
  // A slow file or a model-based test could cost more than the gate has for the whole sample.
  const quickStories = stories.filter(
    ({ name, cases }) => tierOf(name) === "quick" && !name.endsWith("promises.test.ts") && cases === undefined,
  );
  return sampleCases(quickStories, 4);
}

test("with three notaries", { skip: postgres.skip ?? false }, async (t) => {
  const server = await postgres.server();
  const settings = { postgres: await server.createDatabase(), answersFile: join(temporaryFolder(t), "answers") };
  await server.sql(settings.postgres, `ALTER ROLE ${new URL(settings.postgres).username} CREATEDB`);
  writeFileSync(settings.answersFile, "");
  const stories = chooseStories();
  const results = new Map(stories.map(({ path }) => [path, Promise.withResolvers<StoryResult>()]));
  const running = runStories(stories, settings, (path, result) => results.get(path)?.resolve(result));
  running.catch((error: unknown) => results.forEach(({ reject }) => void reject(error)));

  for (const { name, path } of stories)
    await t.test(name, async (t) => {
      const { hasPassed, processorSeconds, output } = (await results.get(path)?.promise) ?? assert.fail();
      t.diagnostic(`${processorSeconds.toFixed(1)} processor seconds`);
      const hint = "If the story reaches into one notary, leave it out in test-kit/cluster/story-lists.ts.";
      assert.ok(hasPassed, `Three notaries do not act as one. ${hint}\n${output}`);
    });
  await running;

  const lines = readFileSync(settings.answersFile, "utf8").split("\n").filter(Boolean);
  const answers = lines.map((line): { notary: number; route: string } => JSON.parse(line));
  await t.test("each of them has answered", () => {
    assert.deepEqual(new Set(answers.map(({ notary }) => notary)), new Set([0, 1, 2]));
  });

  const skip = chosenWord === undefined ? skipUnlessRelease() : "only some stories were chosen";
  await t.test("a story reaches each route, unless the route is listed with a reason", { skip }, async (t) => {
    // No request is sent, so the networks are never asked. The portal's files are left out: they have no state.
    const [, routes] = await withRoutes(() => startTestServer(t, { networks: {} as Networks }));
    const names = routes.flatMap(({ method, url }) => [method].flat().map((one) => `${one} ${url}`));
    const unreached = new Set(names).difference(new Set(answers.map(({ route }) => route)));
    const listed = new Set(unreachedRoutes.flatMap((group) => group.routes));
    const differences = {
      reachedByNoStory: [...unreached.difference(listed)],
      listedNeedlessly: [...listed.difference(unreached)],
    };
    assert.deepEqual(differences, { reachedByNoStory: [], listedNeedlessly: [] });
  });
});
