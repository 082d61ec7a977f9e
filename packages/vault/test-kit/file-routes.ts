/** Every route that reaches a stored file: how to ask it for one file, or why it needs no such request. */
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";

type RequestFor = (id: string) => { readonly query?: string; readonly body?: object };

const purpose = "a test";
const query =
  (text = ""): RequestFor =>
  () => ({ query: text });
const body =
  (members: object): RequestFor =>
  () => ({ body: members });
/** The case does not exist, so no package is built. */
const scopeOf = (id: string) => ({ exhibits: [id], case: "no such case" });

/** Each request is well formed, and leaves a file as it is if that has the hold "suit 7". */
export const fileRequests: Readonly<Record<string, RequestFor>> = {
  "GET /v1/objects/:ref": query(),
  "GET /v1/objects/:ref/content": query(),
  "GET /v1/objects/:ref/custody": query(),
  "GET /v1/objects/:ref/instrument": query(),
  "GET /v1/objects/:ref/label": query(),
  "GET /v1/objects/:ref/media": query(),
  "GET /v1/objects/:ref/pages/:page": query(),
  "GET /v1/objects/:ref/paper": query("purpose=viewing"),
  "GET /v1/objects/:ref/paper/:page": query("purpose=viewing"),
  "GET /v1/objects/:ref/redaction-draft": query(),
  "GET /v1/objects/:ref/redaction-job": query(),
  "GET /v1/objects/:ref/working-copy/content": query("purpose=viewing&picture=0&sound=0&digest=0"),
  "GET /v1/objects/:ref/working-copy/index": query("purpose=viewing&picture=0&sound=0&digest=0"),
  "POST /v1/objects/:ref/cases": body({ number: "8", remove: true }),
  "POST /v1/objects/:ref/disposal": body({ purpose }),
  "POST /v1/objects/:ref/erase": body({ purpose, order: "order 1" }),
  "POST /v1/objects/:ref/export": body({ purpose }),
  "POST /v1/objects/:ref/hold": body({ purpose, order: "suit 7" }),
  "POST /v1/objects/:ref/notes": body({}),
  "POST /v1/objects/:ref/preview": body({}),
  "POST /v1/objects/:ref/reclassify": body({ purpose, recordClass: "general" }),
  "POST /v1/objects/:ref/redaction-draft": body({ revision: 9 }),
  "POST /v1/objects/:ref/redaction-job": body({ purpose }),
  "POST /v1/objects/:ref/redaction-job/end": body({}),
  "POST /v1/objects/:ref/redactions": body({ purpose }),
  "POST /v1/objects/:ref/release": body({ purpose, order: "suit 8" }),
  "POST /v1/objects/:ref/working-copy": body({ purpose: "viewing", picture: 0, sound: 0 }),
  "POST /v1/packages/preview": (id) => ({ body: scopeOf(id) }),
  "POST /v1/packages": (id) => ({ body: { ...scopeOf(id), key: randomUUID(), purpose } }),
  "POST /v1/disclosures": (id) => ({ body: { ...scopeOf(id), key: randomUUID(), purpose, recipient: "Roe", days: 1 } }),
};

export const inRegister = (route: string): string => route.replace(" ", " /v1/registers/:register/");

export const otherFileRoutes: Readonly<Record<string, readonly string[]>> = {
  "has a case of its own in the test": [
    ...["GET /v1/objects", "POST /v1/export", "POST /v1/vault/sweep", "GET /v1/packages/:id"],
    "GET /v1/files/:entry",
    ...["GET /v1/disclosures", "POST /v1/disclosures/:id/withdrawal"],
    ...["GET /receive/:id/contents", "GET /receive/:id/package.zip", inRegister("POST records/:number/erasures")],
  ],
  "only adds a file": [
    ...["POST /v1/uploads", "POST /v1/uploads/:id/commit", "POST /v1/uploads/:id/label"],
    ...["DELETE", "GET", "HEAD", "PATCH"].map((method) => `${method} /v1/uploads/:id`),
    ...["POST applications/:application/documents", "POST records/:number/rescans", "POST scans"].map(inRegister),
    "POST /v1/uploads/:id/store",
    ...["POST /v1/uploads/earlier", "POST /v1/uploads/earlier/batch", "POST /v1/uploads/batch"],
    "POST /v1/feeds/:feed/exports",
  ],
  "reads no file": [
    ...[
      "GET /v1/papers/:sha256",
      "GET /v1/cases",
      "POST /v1/cases",
      "POST /v1/cases/holds",
      "POST /v1/record-classes",
      "POST /v1/devices/class",
    ],
    ...[
      "GET /v1/vault/keys",
      "POST /v1/vault/keys/rotate",
      "POST /v1/feeds/:feed/approval",
      "GET /v1/feeds/:feed/settings",
    ],
  ],
};

/** The permissions of the routes that take one of the vault's, or whose address names a file. */
export function readFileRoutePolicies(): Map<string, string> {
  const table = readFileSync(new URL("../../server/src/app/routes/route-policies.md", import.meta.url), "utf8");
  const routes = Array.from(
    table.matchAll(/^\| (\w+) \| `(\S+)` \|([^|]*)\|/gm),
    ([, method, path, policy = ""]) => [`${method} ${path}`, policy.trim()] as const,
  );
  const namesFile = /:ref|\/v1\/.*(document|scan|pages|copy|paper|image)|^GET \/receive\//;
  return new Map(routes.filter(([route, policy]) => /^(object|custody|vault):/.test(policy) || namesFile.test(route)));
}
