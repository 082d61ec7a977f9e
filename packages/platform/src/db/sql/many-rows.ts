/** Pass this as a statement's only parameter to make the SQLite driver run the statement once for each row. */
export class ManyRows {
  /** The statement's parameters for each row. */
  readonly rows: readonly (readonly unknown[])[];

  constructor(rows: ManyRows["rows"]) {
    this.rows = rows;
  }
}
