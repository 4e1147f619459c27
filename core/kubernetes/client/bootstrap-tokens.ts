/**
 * Bootstrap tokens (k8s.io/cluster-bootstrap): Secrets in kube-system with which a joining node and the cluster
 * authenticate each other. Pure.
 */
import { createHmac } from "node:crypto";
import { textAt } from "../server/objects/kube-object.ts";

export const TOKEN_TYPE = "bootstrap.kubernetes.io/token";
export const TOKEN_FORM = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;
/** Key prefix in the ConfigMap kube-public/cluster-info; the token ID follows it. */
export const SIGNATURE_KEY = "jws-kubeconfig-";

/** Decodes one value of a Secret. */
export function secretText(secret: unknown, name: string): string {
  return Buffer.from(textAt(secret, `data.${name}`), "base64").toString();
}

/** A detached JWS (RFC 7515, appendix F), with which a token's holder verifies that the cluster knows the token too. */
export function signatureOf(content: string, id: string, secret: string): string {
  const header = Buffer.from(JSON.stringify({ alg: "HS256", kid: id })).toString("base64url");
  const signed = `${header}.${Buffer.from(content).toString("base64url")}`;
  return `${header}..${createHmac("sha256", secret).update(signed).digest("base64url")}`;
}
