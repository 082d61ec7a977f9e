/** The only parameter of a statement that SQLite's driver is to run once for each of many rows. */
export class ManyRows {
  /** The statement's parameters for each row. */
  readonly rows: readonly (readonly unknown[])[];

  constructor(rows: ManyRows["rows"]) {
    this.rows = rows;
  }
}
