/**
 * An esbuild plugin that loads the given modules on first use. Each is replaced by an object with a getter per export.
 * Static imports keep working, because a bundle looks up an imported name at each use. Extending a class of such a
 * module at the top level loads it at once.
 */

/** @param {string} name @param {readonly string[]} exports */
export function lazySource(name, exports) {
  const getters = exports.map((key) => `  get ${JSON.stringify(key)}() { return load()[${JSON.stringify(key)}]; },`);
  return `let real;\nconst load = () => (real ??= require(${JSON.stringify(name)}));\nmodule.exports = {\n${getters.join("\n")}\n};\n`;
}

/** @param {readonly string[]} names Node's built-in modules (with `node:`) and packages */
export function lazyModules(names) {
  return {
    name: "lazy-modules",
    setup(build) {
      const wanted = new Set(names);
      build.onResolve({ filter: /^[a-z@]/ }, ({ path, namespace }) =>
        namespace !== "lazy" && wanted.has(path) ? { path, namespace: "lazy" } : undefined,
      );
      build.onLoad({ filter: /.*/, namespace: "lazy" }, async ({ path }) => {
        const exports = Object.keys(await import(path)).filter((key) => key !== "default" && key !== "module.exports");
        // resolve the real module from here, as its importers would
        return { contents: lazySource(path, exports), resolveDir: import.meta.dirname, loader: "js" };
      });
    },
  };
}
