/** Replaces an unused dependency in a bundle: see tools/bundle.mjs. */
module.exports = {};
