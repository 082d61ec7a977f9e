// A registry office on PostgreSQL works a whole day, and completes every step of every template by command.
import { testOffices } from "../../../test-kit/office/whole-day.ts";

testOffices("PostgreSQL", "a day's work", "the shipped steps", "the templates' steps");
