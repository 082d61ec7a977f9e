// A registry office works a whole day in the browser, with its registers on a ledger.
import { testOffices } from "../../../test-kit/office/whole-day.ts";

testOffices("embedded", "a day's work");
