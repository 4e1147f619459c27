/**
 * Generates core/kubernetes/upstream/gen/table.ts from Kubernetes' Go modules: `npm run generate:kubernetes`. It needs
 * the go command and a module proxy, so neither the build nor the tests run it.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { posix } from "node:path";
import { mergeReleases } from "./merge.mjs";
import { latestVersion, moduleFiles } from "./modules.mjs";
import { isPrimitive, readPackage } from "./read-package.mjs";

/** For a new Kubernetes release, move this version to the end of EARLIER. v0.N belongs to Kubernetes 1.N. */
const NEWEST = "v0.38.0";
/** Earlier releases, for types and fields that have since been removed. Kubernetes 1.17 was the first with etcd 3.4. */
const EARLIER = `v0.17.5 v0.20.6 v0.21.1 v0.22.5 v0.23.16 v0.24.3 v0.25.9 v0.26.9 v0.27.4 v0.28.15 v0.29.15 v0.30.14
  v0.31.14 v0.32.13 v0.33.13 v0.34.13 v0.35.12 v0.36.8 v0.37.4`.split(/\s+/);

/** `packages` matches the directories to read. The last three modules have had the same packages since 1.17. */
const MODULES = [
  { module: "k8s.io/api", versions: [...EARLIER, NEWEST], packages: "\\w+/v\\w+" },
  { module: "k8s.io/apimachinery", versions: [EARLIER[0], NEWEST], packages: "pkg/apis/meta/v1" },
  { module: "k8s.io/apiextensions-api", versions: [NEWEST], packages: "pkg/apis/apiextensions/v\\w+" },
  { module: "k8s.io/kube-aggregator", versions: [NEWEST], packages: "pkg/apis/apiregistration/v\\w+" },
];
const SOURCES = "(generated\\.proto|(?!generated\\.pb)[\\w.-]+(?<!_test|_generated|deepcopy)\\.go)";
const OUTPUT = new URL("../../core/kubernetes/upstream/gen/table.ts", import.meta.url);

/** @param {string} version */
const minorOf = (version) => Number(version.split(".")[1]);

/** @returns {Promise<Map<string, import("./merge.mjs").Merged>>} by names such as "apps/v1", sorted */
async function readModules() {
  const releases = new Map();
  for (const { module, versions, packages } of MODULES) {
    for (const version of versions) {
      const files = await moduleFiles(module, version, new RegExp(`^${packages}/${SOURCES}$`));
      const protos = [...files].filter(([path]) => path.endsWith(".proto"));
      if (protos.length === 0) throw new Error(`${module} ${version} has no API packages: have they moved?`);
      for (const [path, proto] of protos) {
        const directory = posix.dirname(path);
        const go = [...files].filter(([file]) => file.endsWith(".go") && posix.dirname(file) === directory);
        const name = directory.split("/").slice(-2).join("/");
        const found = readPackage(name, proto, go.map(([, text]) => text).join("\n"));
        const minor = minorOf(versions.length > 1 ? version : EARLIER[0]);
        releases.set(name, [...(releases.get(name) ?? []), { minor, found }]);
      }
    }
  }
  return new Map([...releases.keys()].sort().map((name) => [name, mergeReleases(releases.get(name))]));
}

const packages = await readModules();

/** @param {string} own the package of the field @param {import("./read-package.mjs").Field} field */
function fieldLine(own, { no, name, type, pointer, always, inline }) {
  const written = type.replace(/[\w/.]+(?=\]*$)/, (element) => {
    if (isPrimitive(element)) return element;
    const [from, message] = element.split(".");
    if (!packages.get(from)?.messages.has(message)) throw new Error(`${own}: ${name} has the unknown type ${element}`);
    return `${from === own ? "" : packages.get(from).apiVersion}.${message}`;
  });
  return [no, name, written, pointer && "*", always && "!", inline && "inline"].filter(Boolean).join(" ");
}

const kindLines = [...packages.values()].flatMap(({ apiVersion, kinds }) =>
  [...kinds.keys()].sort().map((kind) => {
    const { namespaced, since, removed } = kinds.get(kind);
    return [apiVersion, kind, namespaced ? "Namespaced" : "Cluster", since, removed].filter(Boolean).join(" ");
  }),
);
const packageEntries = [...packages].map(([name, { apiVersion, messages }]) => {
  const blocks = [...messages].map(([message, fields]) =>
    [`message ${message}`, ...fields.map((field) => fieldLine(name, field))].join("\n"),
  );
  // Quoted as the formatter would.
  return `  ${apiVersion.includes("/") ? `"${apiVersion}"` : apiVersion}: \`\n${blocks.join("\n\n")}\n\`,`;
});
const sources = MODULES.flatMap(({ module, versions }) =>
  `${module} ${versions.join(" ")}`.match(/\S.{0,110}(?= |$)/g).map((line) => `//   ${line}`),
);

mkdirSync(new URL(".", OUTPUT), { recursive: true });
writeFileSync(
  OUTPUT,
  `// Made by tools/kubernetes-types/generate.mjs from these Go modules. Do not edit.
${sources.join("\n")}

/**
 * The kinds that can be listed: apiVersion, kind, scope, the first of the minor releases above that has it, and the one
 * that stops serving it, if that is planned.
 */
export const KINDS: string = \`
${kindLines.join("\n")}
\`;

/**
 * The messages of each apiVersion, in the notation of schema/table/define.ts, with fields in the order of their JSON.
 * A type that begins with a dot is in the same apiVersion.
 */
export const PACKAGES: Readonly<Record<string, string>> = {
${packageEntries.join("\n")}
};
`,
);

const latest = latestVersion("k8s.io/api");
if (latest !== undefined && minorOf(latest) > minorOf(NEWEST))
  console.error(`k8s.io/api ${latest} has been released: update NEWEST in tools/kubernetes-types/generate.mjs`);
