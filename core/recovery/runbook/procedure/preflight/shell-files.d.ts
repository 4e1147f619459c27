/** The text of a shell file. Vite knows the suffix `?raw`; esbuild ignores it, and has a loader for `.sh`. */
declare module "*.sh?raw" {
  const text: string;
  export default text;
}
