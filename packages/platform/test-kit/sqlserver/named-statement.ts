/** A statement that a driver for SQL Server runs. */
export interface NamedStatement {
  readonly name: string;
  readonly text: string;
  /** Undefined for a batch, which has no parameters. */
  readonly values?: readonly unknown[] | undefined;
}
