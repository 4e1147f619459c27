/** Stands in a bundle for a package that is not installed: see tools/bundle.mjs. */
module.exports = {};
