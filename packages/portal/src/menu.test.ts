import assert from "node:assert/strict";
import { test } from "node:test";
import { permissionsOf, type Role, roles } from "../../notary/src/access/roles.ts";
import { findCurrentItem, listPublicMenu, type MenuItem, type MenuRegisters } from "./menu.ts";
import type { PortalExtension } from "./portal-extension.ts";
import type { Session } from "./session.ts";
import { listStaffMenu, listStaffPages } from "./staff-menu.ts";

const county: MenuRegisters = { all: ["land", "deeds"], staffed: ["land"], counters: ["deeds"] };
const police: MenuRegisters = { all: [], staffed: [], counters: [] };
const monitoring: PortalExtension = {
  pages: [],
  links: [
    { href: "/monitoring", label: { en: "Monitoring", es: "Vigilancia" }, place: "menu", permission: "audit:run" },
  ],
  loadWayToBegin: () => assert.fail(),
};

const sessionWith = (...heldRoles: readonly Role[]): Session => ({
  signedIn: true,
  permissions: permissionsOf({ roles: new Set(heldRoles) }),
  providers: [],
});
const namesOf = (items: readonly MenuItem[]): string => items.map(({ name }) => name).join(" ");
const menuOf = (session: Session | undefined, registers = county): string =>
  namesOf(session ? listStaffMenu(session, registers, [monitoring]) : listPublicMenu(registers));

test("the public is offered to apply only where somebody decides", () => {
  assert.equal(menuOf(undefined), "find verify apply help");
  assert.equal(menuOf(undefined, { ...county, staffed: [] }), "find verify help");
});

test("each role has its own work in the menu, and no other's", () => {
  assert.equal(menuOf(sessionWith("registrar")), "home counter work dayBook find verify help");
  assert.equal(menuOf(sessionWith("registrar"), police), "home find verify help");
  assert.equal(menuOf(sessionWith("custodian")), "home cases vault notarize find verify help");
  assert.equal(menuOf(sessionWith("administrator")), "home notarize extension admin find verify help");
  assert.equal(menuOf(sessionWith("auditor")), "home work vault admin find verify");
  assert.equal(menuOf(sessionWith()), "home notarize find verify help");
});

test("a role that is limited to a register or to cases gives only their pages", () => {
  const { permissions } = sessionWith("registrar");
  const limitedTo = (register: string): Session => ({ ...sessionWith(), registers: [{ register, permissions }] });
  assert.equal(menuOf(limitedTo("land")), "home work find verify help");
  assert.equal(menuOf(limitedTo("deeds")), "home counter dayBook find verify help");
  assert.equal(menuOf({ ...sessionWith(), inCases: ["object:read"] }), "home cases vault find verify help");
});

test("somebody with every role has one row, and finds the rest on the home page", () => {
  assert.equal(menuOf(sessionWith(...roles)), "home counter work vault notarize admin find verify");
  assert.equal(listStaffPages(sessionWith(...roles), county, [monitoring]).length, 12);
});

test("a page marks the item under which it lies", () => {
  const items = listStaffPages(sessionWith(...roles), county, []);
  const paths = ["/", "/vault/cases", "/vault/disposal", "/registers/land/work", "/entry/7", "/status"];
  assert.deepEqual(
    paths.map((path) => findCurrentItem(items, path)?.name),
    ["verify", "cases", "vault", "work", "find", undefined],
  );
  assert.equal(findCurrentItem(items, "/registers/instruments/fees"), undefined, "setting fees is not a search");
});
