import assert from "node:assert/strict";
import { test } from "node:test";
import { can, isRole, localPrincipal, type Permission, permissions, permissionsOf, type Role, roles } from "./roles.ts";

/** Which role has which permission: "y" is allowed, "n" is refused. The columns are in the order of `roles`. */
const expected: Readonly<Record<Permission, string>> = {
  //                 reader, creator, custodian, administrator, auditor, registrar, device, issuer
  "object:read": "ynynnnnn",
  "object:download": "ynynnnny",
  "object:upload": "nyynnnyy",
  "object:store": "nyynnnyn",
  "object:export": "nnynnnnn",
  "object:hold": "nnynnnnn",
  "object:classify": "nnynnnnn",
  "object:erase": "nnynnnnn",
  "class:read": "nyyyynyy",
  "vault:manage": "nnnynnnn",
  "custody:read": "nnynynnn",
  "issuer:manage": "nnnynnnn",
  "access:manage": "nnnynnnn",
  "action:read": "nnnyynnn",
  "audit:run": "nnnyynnn",
  "register:read": "nnnnyynn",
  "register:decide": "nnnnnynn",
  "register:appoint": "nnnynnnn",
  "register:configure": "nnnynynn",
  "device:read": "nnnyynnn",
  "device:report": "nnnnnnyn",
  "guard:read": "nnnyyynn",
  "guard:acknowledge": "nnnnnynn",
  "entry:notarize": "nnnnnnny",
  "feed:read": "nnyyyynn",
  "feed:decide": "nnynnynn",
};

test("each role has exactly the permissions of the table", () => {
  assert.deepEqual([...permissions].sort(), Object.keys(expected).sort());
  for (const permission of permissions) {
    const row = roles.map((role) => (can({ roles: new Set([role]) }, permission) ? "y" : "n")).join("");
    assert.equal(row, expected[permission], permission);
  }
});

test("several roles give the union of their permissions, and no role gives none", () => {
  for (const one of roles) {
    for (const other of roles) {
      const both = permissionsOf({ roles: new Set<Role>([one, other]) });
      const either = permissions.filter((permission) =>
        [one, other].some((role) => can({ roles: new Set([role]) }, permission)),
      );
      assert.deepEqual(both, either, `${one} and ${other}`);
    }
  }
  assert.deepEqual(permissionsOf({ roles: new Set() }), []);
});

test("the data folder's token has every permission", () => {
  assert.deepEqual(permissionsOf(localPrincipal), [...permissions]);
});

test("only exact role names are accepted", () => {
  for (const text of ["", "Reader", "admin", "constructor", "__proto__", undefined, 1])
    assert.equal(isRole(text), false);
});
