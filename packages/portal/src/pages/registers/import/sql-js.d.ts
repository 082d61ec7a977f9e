// What the import uses of sql.js, which has no types of its own.
declare module "sql.js" {
  interface Database {
    exec(sql: string, values: undefined, options: { useBigInt: true }): { readonly values: unknown[][] }[];
    close(): void;
  }
  // biome-ignore lint/style/noDefaultExport: that is how the package gives it
  export default function start(options: {
    locateFile(): string;
  }): Promise<{ Database: new (file: Uint8Array) => Database }>;
}
declare module "*.wasm?url" {
  const url: string;
  // biome-ignore lint/style/noDefaultExport: that is how vite gives it
  export default url;
}
