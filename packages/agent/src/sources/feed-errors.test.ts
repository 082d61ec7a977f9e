import assert from "node:assert/strict";
import { test } from "node:test";
import { statesError } from "./feed-errors.ts";

const errors = [
  '{"errors":[{"message":"Not allowed"}],"data":null}',
  '{"success":false,"requestId":"7f3a"}',
  '{"statusCode":401,"message":"Invalid key"}',
  '{"timestamp":1799000000,"status":429,"error":"Too Many Requests","retry_after":30,"data":[]}',
  '<?xml version="1.0"?>\n<Error><Code>AccessDenied</Code><RequestId>7F3A</RequestId></Error>',
];
const data = [
  '{"lat":41.8,"lon":-87.6,"error":3.5}',
  '{"temperature":21,"error":"none","errors":[],"status":200}',
  '{"vehicles":[{"id":9}],"errors":["Bus 12 is offline"]}',
  '{"error":{"code":0,"message":"success"},"data":{"lat":41.8}}',
  '{"code":"512","name":"Main St","level":3.2}',
  '{"rx":100,"errors":{"rx":0,"tx":0}}',
  '{"pump":3,"rpm":1400,"fault":"low pressure"}',
  "errors,warnings\n0,2\n",
  '{"error":"a line of JSON"}\n{"bus":9}\n',
];

test("an answer that states an error is told from data that only mentions one", () => {
  const found = [...errors, ...data].filter((answer) => statesError(Buffer.from(answer)));
  assert.deepEqual(found, errors);
});
