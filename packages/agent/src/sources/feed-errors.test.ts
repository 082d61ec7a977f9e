import assert from "node:assert/strict";
import { test } from "node:test";
import { statesError } from "./feed-errors.ts";

const errors = [
  '{"errors":[{"message":"Not allowed"}],"data":null}',
  '{"success":false,"requestId":"7f3a"}',
  '{"statusCode":401,"message":"Invalid key"}',
  '<?xml version="1.0"?>\n<Error><Code>AccessDenied</Code><RequestId>7F3A</RequestId></Error>',
];
const data = [
  '{"lat":41.8,"lon":-87.6,"error":3.5}',
  '{"temperature":21,"error":"none","errors":[],"status":200}',
  '{"vehicles":[{"id":9}],"errors":["Bus 12 is offline"]}',
  "errors,warnings\n0,2\n",
  '{"error":"a line of JSON"}\n{"bus":9}\n',
];

test("an answer that states an error is told from data that only mentions one", () => {
  const found = [...errors, ...data].filter((answer) => statesError(Buffer.from(answer)));
  assert.deepEqual(found, errors);
});
