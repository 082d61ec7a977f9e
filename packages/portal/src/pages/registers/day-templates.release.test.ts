// Every step of every other template is completed in the browser.
import { testOffices } from "../../../test-kit/office/whole-day.ts";

testOffices("embedded", "the templates' steps");
