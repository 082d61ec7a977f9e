#!/bin/sh
# ./notary stop, ./notary start: the notary of this demo. A real one is stopped with Ctrl-C.
exec @NODE@ --no-warnings --input-type=module --eval '
const [server, verb] = process.argv.slice(1);
if (verb !== "stop" && verb !== "start") console.error("Usage: ./notary stop|start"), process.exit(2);
const request = { method: "POST", headers: { "content-type": "application/json" } };
const answer = await fetch(server + "/tour/api/notary/" + verb, request).catch(() => undefined);
const body = await answer?.json();
console.log(body?.printed ?? body?.detail ?? "The demo is not running.");
process.exit(answer?.ok ? 0 : 3);
' -- @SERVER@ "$@"
