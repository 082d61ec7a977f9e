// After two sales: the buyer checks his deed, and the office finds the former owner, reads the chain and saves the day book.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { type Change, nameFieldOf } from "@attestry/core/register";
import { run, temporaryHome } from "../../../../cli/test-kit/program.ts";
import { countyAt, createPeople, opening, populate } from "../../../../registers/test-kit/county.ts";
import type { Person } from "../../../../registers/test-kit/register.ts";
import { look, openPage, startPortal } from "../../../test-kit/browser.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

test("a deed is known, a former owner is found, and the day book is saved, by command and in the browser", async (t) => {
  const [server, people, home] = [await startPortal(t), createPeople(), temporaryHome(t)];
  const { owner, buyer, neighbour, officer, judge } = people;
  const county = countyAt(server);
  await populate(county, people);
  const paper = (name: string): string => {
    writeFileSync(join(home, name), name);
    return encodeHex(sha256(encodeUtf8(name)));
  };
  const sell = (from: Person, to: Person, name: string, deed: string) => {
    const change: Change[] = [{ verb: "move", from: { party: from.party }, to: { party: to.party }, share: [1, 1] }];
    const set = { [nameFieldOf(to.party)]: name, price: "120,000" };
    return county.apply({ about: ["land", "1", "transfer"], change, set, instrument: paper(deed) }, to, from, officer);
  };
  await sell(owner, buyer, "Ben Diaz", "first.txt");
  await sell(buyer, neighbour, "=Cy Roe", "second.txt");
  const change: Change[] = [opening, { verb: "link", kind: "concerns", record: "land/1" }];
  await county.apply({ about: ["court-orders", "C-1", "make"], change, instrument: paper("order.txt") }, judge);

  writeFileSync(join(home, "token"), server.token);
  const [at, token] = [
    ["--server", server.url],
    ["--token-file", "token"],
  ];
  for (const [args, code, said] of [
    [["verify", "first.txt"], 0, /Registered on land 1, on .* has\s+ended\s+its\s+effect/s],
    [["verify", "order.txt"], 0, /Registered on court-orders C-1/],
    [["verify", "order.txt", ...token], 0, /Registered on court-orders C-1/],
    [["register", "find", "land", "Diaz", "--role", "holder", ...token], 0, /^1 .*Ben Diaz \(former holder\)/],
    [["register", "show", "land", "1", ...token], 0, /linked from court-orders C-1.*from A\. Moreau to Ben Diaz/s],
    [["register", "day-book", "land", "--from", "2020-01-01", "--per", "year"], 0, /\d{4} {2}transfer {2}2/],
    [["register", "day-book", "land", "--from", "2020-01-01", "--out", "book.csv", ...token], 0, /Wrote/],
    [["register", "day-book", "land", "--from", "2020-02-30"], 1, /is no day/],
  ] as const) {
    const ran = await run([...args, ...at], { home });
    assert.match(ran.stdout + ran.stderr, said);
    assert.equal(ran.code, code, args.join(" "));
  }
  const table = readFileSync(join(home, "book.csv"), "utf8");
  assert.match(table, /,1,transfer,transfer,move,holder,Ben Diaz,'=Cy Roe,1 of 1,/);

  const visitor = await openPage(t, server.url, { width: "phone" });
  if (visitor === undefined) return;
  await visitor.locator(".verify > .file-drop input").setInputFiles(join(home, "first.txt"));
  await visitor.getByRole("heading", { name: "Replaced by a later version" }).waitFor();
  await visitor.getByText(/It is no longer in force, because of a later change on/).waitFor();
  await look(visitor, "paper-behind-step");
  await visitor.getByRole("link", { name: "See the record and its history" }).click();
  await visitor.getByText("Full ownership was transferred").first().waitFor();
  await visitor.locator(".holders").getByText("Name not shown").first().waitFor();
  await visitor.getByRole("link", { name: "C-1" }).waitFor();
  assert.doesNotMatch(await visitor.locator("main").innerText(), /Diaz|120,000/);

  const page = await openPage(t, `${server.url}/registers?in=land`, {
    width: "desktop",
    ...(await sessionOf(server, "Olga", "registrar")),
  });
  if (page === undefined) return;
  await page.getByLabel("Register", { exact: true }).selectOption("births");
  await page.getByText(/Also searched: Child’s full name, Date of birth, .*Mother’s full name/).waitFor();
  await look(page, "search-hint");
  await page.getByLabel("Register", { exact: true }).selectOption("land");
  await page.getByText("A surname or part of an address is enough. Also searched: Place, Address.").waitFor();
  await page.locator("#record").fill("Diaz");
  await page.getByText("Narrow the search").click();
  await page.getByLabel("Role of the name").selectOption("holder");
  await page.getByRole("button", { name: "Search", exact: true }).click();
  await page.getByText("Owner (formerly): Ben Diaz").waitFor();
  await look(page, "search-former");
  await page.getByRole("link", { name: "1", exact: true }).click();
  await page.getByText("Full ownership from A. Moreau to Ben Diaz").waitFor();
  await look(page, "history-names");
  await page.goto(`${server.url}/registers/land/day-book?from=2020-01-01`);
  const saving = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save the report (CSV)" }).click();
  assert.equal(readFileSync(await (await saving).path(), "utf8"), table);
  await look(page, "day-book");
  await visitor.goto(`${server.url}/registers/land/day-book?from=2020-01-01`);
  await visitor.getByRole("heading", { name: "Counts" }).waitFor();
  await look(visitor, "day-book-public");
});
