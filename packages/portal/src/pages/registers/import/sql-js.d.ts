// Types for the parts of sql.js that the import uses; the library has none.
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
