import { expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import { DEFINITION_FORM } from "./definition-form.ts";

const metadata = { name: "crontabs.example.com" };
const names = { plural: "crontabs", singular: "crontab", kind: "CronTab", listKind: "CronTabList" };
const schema = { openAPIV3Schema: { type: "object" } };
const column = { name: "Spec", type: "string" };

it("stores fields common to all versions once, as observed with kube-apiserver 1.35", () => {
  const served = (...versions: object[]): KubeObject => ({
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata,
    spec: { group: "example.com", names, scope: "Namespaced", versions, conversion: { strategy: "None" } },
  });
  const one = served({
    name: "v1",
    served: true,
    storage: true,
    schema,
    additionalPrinterColumns: [{ ...column, jsonPath: ".spec.cronSpec" }],
  });
  const kept = DEFINITION_FORM.toStored(structuredClone(one));
  expect(JSON.stringify(kept)).toBe(
    '{"kind":"CustomResourceDefinition","apiVersion":"apiextensions.k8s.io/v1beta1","metadata":{"name":"crontabs.example.com"},"spec":{"group":"example.com","version":"v1",' +
      '"names":{"plural":"crontabs","singular":"crontab","kind":"CronTab","listKind":"CronTabList"},"scope":"Namespaced","validation":{"openAPIV3Schema":{"type":"object"}},' +
      '"versions":[{"name":"v1","served":true,"storage":true}],"additionalPrinterColumns":[{"name":"Spec","type":"string","JSONPath":".spec.cronSpec"}],"conversion":{"strategy":"None"},"preserveUnknownFields":false}}',
  );
  expect(DEFINITION_FORM.fromStored(kept)).toEqual(one);
});

it("stores differing fields per version, and restores a conversion webhook", () => {
  const subresources = { status: {} };
  const object: KubeObject = {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata,
    spec: {
      group: "example.com",
      names,
      scope: "Cluster",
      versions: [
        { name: "v2", served: true, storage: true, schema, subresources },
        { name: "v1", served: true, storage: false, schema },
      ],
      conversion: {
        strategy: "Webhook",
        webhook: { clientConfig: { url: "https://convert.example.com" }, conversionReviewVersions: ["v1"] },
      },
    },
    status: { storedVersions: ["v2"] },
  };
  const kept = DEFINITION_FORM.toStored(structuredClone(object));
  expect(kept["spec"]).toMatchObject({
    version: "v2",
    validation: schema,
    versions: [{ name: "v2", subresources }, { name: "v1" }],
    conversion: { strategy: "Webhook", webhookClientConfig: { url: "https://convert.example.com" } },
  });
  expect(DEFINITION_FORM.fromStored(kept)).toEqual(object);
});

it("reads a CRD that an earlier release stored in its served form", () => {
  const object: KubeObject = {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata,
    spec: { group: "example.com", versions: [{ name: "v1" }] },
  };
  expect(DEFINITION_FORM.fromStored(object)).toEqual(object);
});
