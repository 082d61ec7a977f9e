// Writes the client's types from the server's schemas: `npm run api-types`. A test checks that the written files are
// current.
import { writeFileSync } from "node:fs";
import { apiShapesFile, generateApiShapes } from "./generate-api-shapes.ts";
import { apiTypesFile, generateApiTypes } from "./generate-api-types.ts";

writeFileSync(apiTypesFile, await generateApiTypes());
writeFileSync(apiShapesFile, await generateApiShapes());
