/** Validation of ConfigMaps and Secrets (pkg/apis/core/validation). */
import type { KubeObject } from "../object.ts";
import { type Findings, part } from "./findings.ts";

const KEY_TEXT =
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')";

export function configuration(findings: Findings, object: KubeObject): void {
  let size = 0;
  for (const field of ["data", "binaryData"]) {
    for (const [key, value] of Object.entries(part(object, field))) {
      if (key === "." || key === "..") findings.invalid(`${field}[${key}]`, key, `must not be '${key}'`);
      else if (!/^[-._a-zA-Z0-9]+$/.test(key)) findings.invalid(`${field}[${key}]`, key, KEY_TEXT);
      else if (field === "data" && part(object, "binaryData")[key] !== undefined)
        findings.invalid(`data[${key}]`, key, "duplicate of key present in binaryData");
      size += String(value).length;
    }
  }
  if (size > 1024 * 1024) findings.add("FieldValueTooLong", "", "may not be more than 1048576 bytes");
}

/** The required keys of each Secret type. */
const CONTENTS: Readonly<Record<string, readonly string[]>> = {
  "kubernetes.io/tls": ["tls.crt", "tls.key"],
  "kubernetes.io/dockerconfigjson": [".dockerconfigjson"],
  "kubernetes.io/dockercfg": [".dockercfg"],
  "kubernetes.io/ssh-auth": ["ssh-privatekey"],
};

export function secret(findings: Findings, object: KubeObject): void {
  configuration(findings, object);
  const type = String(object["type"] ?? "");
  const data = part(object, "data");
  for (const key of CONTENTS[type] ?? []) if (data[key] === undefined) findings.required(`data[${key}]`);
  if (type === "kubernetes.io/basic-auth" && data["username"] === undefined && data["password"] === undefined) {
    findings.required("data[username]");
    findings.required("data[password]");
  }
  const owner = "kubernetes.io/service-account.name";
  if (type === "kubernetes.io/service-account-token" && (object.metadata.annotations?.[owner] ?? "") === "")
    findings.required(`metadata.annotations[${owner}]`);
}
