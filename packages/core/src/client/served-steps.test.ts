import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeBase64Url } from "../bytes.ts";
import { createChangeDraft } from "../register/change-draft.ts";
import { encodeOrder, type Order, orderHash } from "../register/court-order.ts";
import { freezeChange } from "../register/describe-step.ts";
import { changeHash, encodeStep, type Step } from "../register/register-step.ts";
import { createRegisterClient, type RegisterClient } from "./register-client.ts";
import { orderOf } from "./served-steps.ts";

const serving = (answer: object): RegisterClient =>
  createRegisterClient({ url: "http://notary.invalid", fetch: async () => Response.json(answer) });
const wrong = (member: string): object => ({ code: "VERIFY_DIGEST", data: { member } });

const hash = "a".repeat(64);
const { setField, values } = createChangeDraft();
const step: Step = {
  register: "land",
  rules: hash,
  record: "1",
  version: 1,
  name: "transfer",
  change: [setField("place", "Kent")],
  instruments: [],
  applicant: hash,
  at: { number: 7, time: 1 },
};
const withStep = (edit: Partial<Step>): object => ({ step: encodeBase64Url(encodeStep({ ...step, ...edit })) });
const application = {
  application: 7,
  record: "1",
  name: "transfer",
  state: "waiting",
  message: "",
  lodgedAt: "1970-01-01T00:00:01Z",
  values,
  ...withStep({}),
};

test("an application is refused if it differs from the request or from its bytes", async () => {
  assert.deepEqual(await serving(application).application("land", 7), application);
  for (const [edit, error] of [
    [{ application: 8 }, wrong("number")],
    [withStep({ at: { number: 8, time: 1 } }), wrong("number")],
    [withStep({ register: "births" }), wrong("register")],
    [{ record: "2" }, wrong("record")],
    [{ name: "charge" }, wrong("name")],
    [{ withheld: true }, wrong("withheld step")],
    [{ values: [{ ...values[0], value: "Essex" }] }, wrong("value")],
    [{ application: "7\u001b[2J" }, { code: "UNAVAILABLE_SERVER" }],
    [{ state: "\u001b[2J" }, { code: "UNAVAILABLE_SERVER" }],
  ] as const) {
    const client = serving({ ...application, ...edit });
    await assert.rejects(client.application("land", 7), error);
    await assert.rejects(client.refuse("land", 7, "unsigned"), error);
  }
  await assert.rejects(serving({ applications: [{ ...application, application: "7" }] }).applications("land"), {
    code: "UNAVAILABLE_SERVER",
  });
});

test("another record than the requested one is refused", async () => {
  const lists = { holders: [], entries: [], parcels: [], fields: [], applications: [], steps: [] };
  const record = { ...lists, register: "land", number: "1", version: 1, since: 1, state: "", rules: "", decidedBy: "" };
  await assert.rejects(serving({ ...record, entries: 7 }).record("land", "1"), { code: "UNAVAILABLE_SERVER" });
  await assert.rejects(
    serving({ ...record, holders: [{ party: "", share: "1/0" }] }).record("land", "1"),
    wrong("share"),
  );
  const client = serving(record);
  await assert.rejects(client.record("land", "2"), wrong("number"));
  await assert.rejects(client.record("births", "1"), wrong("register"));
});

const order: Order = {
  number: "O1",
  register: "land",
  records: ["2"],
  changes: [changeHash(freezeChange)],
  lifts: [],
  until: 60,
};
const withOrder = (edit: Partial<Order>): object => ({
  order: encodeBase64Url(encodeOrder({ ...order, ...edit })),
  hash: orderHash({ ...order, ...edit }),
});
const served = {
  number: "O1",
  state: "in force",
  records: ["2"],
  until: "1970-01-01T00:01:00.000Z",
  resting: [],
  applications: [],
  ...withOrder({}),
};

test("an order is refused if it differs from the request or from its bytes", async () => {
  for (const [edit, member] of [
    [{ number: "O2", ...withOrder({ number: "O2" }) }, "number"],
    [withOrder({ number: "O2" }), "number"],
    [withOrder({ register: "births" }), "register"],
    [{ hash }, "hash"],
    [{ records: ["3"] }, "record"],
    [{ until: undefined }, "last day"],
    [{ applications: [application] }, "application"],
  ] as const)
    await assert.rejects(serving({ ...served, ...edit }).readOrder("land", "O1"), wrong(member));
  await assert.rejects(
    serving(served).order("land", { order: { ...order, lifts: ["1.0"] }, approvals: [], steps: [] }),
    wrong("hash"),
  );
});

test("without its bytes, an order is known only if it can be rebuilt to its hash", async () => {
  const read = async (edit: object) =>
    orderOf(await serving({ ...served, ...edit, order: undefined }).readOrder("land", "O1"), "land");
  assert.deepEqual(await read({}), order);
  assert.equal(await read(withOrder({ number: "O2" })), undefined);
  assert.equal(await read({ until: "soon" }), undefined);
});
