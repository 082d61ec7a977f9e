/** The built-ins that our code uses and that the oldest supported browsers lack (`../../oldest-browsers.ts`). */
import "core-js/es/iterator/index.js";
import "core-js/modules/es.uint8-array.from-base64.js";
import "core-js/modules/es.uint8-array.from-hex.js";
import "core-js/modules/es.uint8-array.to-base64.js";
import "core-js/modules/es.uint8-array.to-hex.js";
import "core-js/modules/web.url.parse.js";
import "temporal-polyfill/global";
