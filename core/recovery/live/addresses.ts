/** Validates and compares endpoints. */
import { parseEndpoint } from "../../etcd/client/endpoint.ts";

/**
 * etcd's client reads a missing host as localhost. Here it is refused, because it is usually an empty shell variable.
 * @returns why it cannot be used; undefined if it can
 */
export function endpointProblem(endpoint: string): string | undefined {
  // Not quoted, because it contains a password.
  if (endpoint.includes("@")) return "an endpoint cannot contain a user or password; use --user";
  const isValid = !("flaw" in parseEndpoint(endpoint).target) && !/^(\w+:\/\/)?:/.test(endpoint);
  return isValid ? undefined : `"${endpoint}" is not an endpoint such as https://HOST:2379`;
}

/** @returns why it cannot be used; undefined if it can */
export function metricsUrlProblem(url: string): string | undefined {
  if (url.includes("@")) return "a URL cannot contain a user or password";
  const isValid = /^https?:\/\/[^/]/.test(url) && URL.canParse(url);
  return isValid ? undefined : `"${url}" is not a URL such as http://HOST:2381`;
}

/** Whatever their schemes. */
export function isSameAddress(a: string, b: string): boolean {
  return parseEndpoint(a).authority.toLowerCase() === parseEndpoint(b).authority.toLowerCase();
}
