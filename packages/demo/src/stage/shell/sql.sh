#!/bin/sh
# ./sql FILE STATEMENT changes a database, as sqlite3 does.
exec @NODE@ --no-warnings --input-type=module --eval '
import { DatabaseSync } from "node:sqlite";
const [file, statement] = process.argv.slice(1);
if (statement === undefined) console.error("Usage: ./sql FILE STATEMENT"), process.exit(2);
console.log("Rows changed:", new DatabaseSync(file, { timeout: 5000 }).prepare(statement).run().changes);
' -- "$@"
