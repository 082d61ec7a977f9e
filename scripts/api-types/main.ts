// Writes the client's types from the server's schemas: `npm run api-types`. A test compares the two.
import { writeFileSync } from "node:fs";
import { apiTypesFile, generateApiTypes } from "./generate.ts";

writeFileSync(apiTypesFile, await generateApiTypes());
