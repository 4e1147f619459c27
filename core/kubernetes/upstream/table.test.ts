/** The generated table: that it is complete in itself, agrees with the lab's own, and gives the right resources. */
import { expect, it } from "vitest";
import { RESOURCES } from "../schema/index.ts";
import type { Field, FieldType, Message } from "../schema/table/define.ts";
import { meta } from "../schema/table/meta.ts";
import { APIS } from "../schema/table/registry.ts";
import { groupVersion, typeName } from "../server/served-type.ts";
import { PACKAGES } from "./gen/table.ts";
import { upstreamResources } from "./index.ts";
import { upstreamMessage, upstreamTypes } from "./types.ts";

const shortName = (name: string): string => name.slice(name.lastIndexOf(".") + 1);

function typeText(type: FieldType, messageText: (name: string) => string): string {
  if (type.kind === "list" || type.kind === "map") return `${type.kind} of ${typeText(type.of, messageText)}`;
  return type.kind === "message" ? messageText(type.name) : type.kind === "scalar" ? type.scalar : type.special;
}

it("has every message that its fields refer to", () => {
  for (const [apiVersion, text] of Object.entries(PACKAGES)) {
    for (const [, name] of text.matchAll(/^message (\w+)/gm)) {
      const { fields } = upstreamMessage(apiVersion, name!)!;
      expect(() => fields.map(({ type }) => typeText(type, (inner) => upstreamTypes(inner).name))).not.toThrow();
    }
  }
});

it("agrees with every field of the lab's own table", () => {
  const facts = ({ no, name, type, pointer, always }: Field): string =>
    `${no} ${name} ${typeText(type, shortName)}${pointer ? " *" : ""}${always ? " !" : ""}`;
  const packages: [string, readonly Message[]][] = APIS.map((api) => [groupVersion(api), api.messages]);
  const differences: string[] = [];
  let compared = 0;
  for (const [apiVersion, messages] of [...packages, ["meta.k8s.io/v1", meta] as const]) {
    // The generated table has no lists, because they are never stored.
    for (const { name, fields } of messages.filter((message) => !message.name.endsWith("List"))) {
      const generated = upstreamTypes(`${apiVersion}.${shortName(name)}`).fields.map(facts);
      for (const field of fields) {
        // A field that only some releases have is marked as a pointer.
        const forms = field.always ? [field, { ...field, pointer: true, always: false }] : [field];
        if (!forms.some((form) => generated.includes(facts(form)))) differences.push(`${name}: ${facts(field)}`);
        compared++;
      }
    }
  }
  expect(differences).toEqual([]);
  expect(compared).toBeGreaterThan(1000);
});

it("names and stores the lab's resources as the lab does", () => {
  for (const type of RESOURCES.filter(({ storagePrefix }) => storagePrefix !== "")) {
    const { kind, singular, shortNames, categories, namespaced, storagePrefix } = type;
    const resource = upstreamResources().find((one) => typeName(one) === typeName(type));
    expect(resource).toMatchObject({ kind, singular, shortNames, categories, namespaced, storagePrefix, stable: true });
    expect(resource?.apiVersions).toContain(groupVersion(type));
  }
});

it("has alpha and removed resources, but none that is never stored", () => {
  const named = new Map(upstreamResources().map((one) => [typeName(one), one]));
  expect(named.get("podsecuritypolicies.policy")).toMatchObject({
    storagePrefix: "podsecuritypolicy",
    apiVersions: ["policy/v1beta1"],
    stable: false,
  });
  expect(named.get("storageversions.internal.apiserver.k8s.io")).toMatchObject({ namespaced: false, stable: false });
  for (const name of ["componentstatuses", "tokenreviews.authentication.k8s.io", "ingresses.extensions"])
    expect(named.has(name), name).toBe(false);
});

it("gives each resource its own storage prefix, except the second group of Events", () => {
  const all = upstreamResources();
  const sharing = all.filter((one) => all.find(({ storagePrefix }) => storagePrefix === one.storagePrefix) !== one);
  expect(sharing.map(typeName)).toEqual(["events.events.k8s.io"]);
});
