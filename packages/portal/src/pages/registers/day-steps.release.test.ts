// Every step of the shipped registers is completed in the browser, on a ledger.
import { testOffices } from "../../../test-kit/office/whole-day.ts";

testOffices("embedded", "the shipped steps");
