/** The thread that writes the log of `kill-child.ts`. */
import "./kill-steps.ts";
import "../../src/log/store/sqlite/writer-thread.ts";
