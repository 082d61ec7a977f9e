// Types of vite's imports that are not TypeScript, and the build's constants.
declare module "*.scss";
declare module "*?worker&url" {
  const url: string;
  // biome-ignore lint/style/noDefaultExport: that is how vite gives it
  export default url;
}
declare const __ASSETS__: readonly string[];
declare const __VERSION__: string;

declare module "*.css";
