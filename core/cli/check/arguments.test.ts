import { expect, it } from "vitest";
import { parseCommandLine } from "../syntax/parse.ts";
import { type CheckArguments, readCheckArguments } from "./arguments.ts";

function read(line: string, env: NodeJS.ProcessEnv = {}): CheckArguments {
  const parsed = parseCommandLine(["check", ...(line.match(/\S+/g) ?? [])]);
  if (parsed.kind !== "command") throw new Error(`parsed as ${parsed.kind}`);
  return readCheckArguments(parsed.input, env);
}

it("takes etcdctl's flags and variables, except ETCDCTL_ENDPOINTS", () => {
  const env = { ETCDCTL_ENDPOINTS: "other:1", ETCDCTL_CACERT: "ca.crt", ETCDCTL_COMMAND_TIMEOUT: "1m30s" };
  expect(read("--endpoints a:1,b:2 --endpoints=c:3 --cert c.crt --key c.key", env)).toMatchObject({
    endpoints: ["a:1", "b:2", "c:3"],
    tls: { trustedCaFile: "ca.crt", certFile: "c.crt", keyFile: "c.key", insecureSkipVerify: false },
    dialTimeoutMs: 2000,
    commandTimeoutMs: 90_000,
    cluster: false,
  });
  expect(() => read("", env)).toThrow("check needs --endpoints");
});

it("gives the commands of fixes its connection flags, but no password and no flag that a variable sets", () => {
  const env = { ETCDCTL_ENDPOINTS: "other:1", ETCDCTL_CACERT: "ca.crt" };
  expect(read("--endpoints a:1 --cert $c.crt --key c.key --user root:hunter2", env).etcdctl).toEqual({
    program: "env -u ETCDCTL_ENDPOINTS etcdctl",
    flags: ["--cert='$c.crt'", "--key=c.key", "--user=root"],
  });
});

it("uses TLS for an endpoint without a scheme only if a flag asks for it", () => {
  expect(read("--endpoints a:1").tls).toBeUndefined();
  expect(read("--endpoints a:1 --insecure-transport=false").tls?.insecureSkipVerify).toBe(false);
  expect(read("--insecure-skip-tls-verify --endpoints a:1").tls?.insecureSkipVerify).toBe(true);
});

it.each([
  ["--user root:a:b", { name: "root", password: "a:b" }],
  ["--user a:b --password c", { name: "a:b", password: "c" }],
  ["--user root", { name: "root", password: undefined }],
])("reads %s as etcdctl does", (line, user) => {
  expect(read(`--endpoints a:1 ${line}`).user).toEqual(user);
});

it.each([
  ["127.0.0.1:2379", "for a cluster, use --endpoints URLS"],
  ["--endpoints ,", "check needs --endpoints"],
  ["--endpoints https://:2379", "is not an endpoint"],
  ["--endpoints :2379", "is not an endpoint"],
  ["--endpoints a:99999", "is not an endpoint"],
  ["--endpoints https://root:hunter2,x@a:1", "cannot contain a user or password"],
  ["--endpoints a:1 --metrics-urls a:2381", "is not a URL"],
  ["--endpoints a:1 --metrics-urls=", "--metrics-urls is empty"],
  ["--endpoints a:1 --metrics-urls http://root:hunter2,x@a:1", "cannot contain a user or password"],
  ["--endpoints a:1 --user root hunter2", "takes only options"],
  ["--endpoints a:1 --pasword=hunter2", "Unknown option '--pasword'"],
  ["--endpoints a:1 --password hunter2", "--password conflicts with ETCDCTL_PASSWORD"],
  ["--endpoints a:1 --cert c.crt", "must be given together"],
  ["--endpoints a:1 --cacert=", "--cacert is empty"],
  ["--endpoints a:1 --dial-timeout 5", "takes a duration"],
  ["--endpoints a:1 --fail-on info", "takes error or warning"],
  ["--endpoints a:1 --ignore digest", 'no rule "digest"'],
])("refuses %s, and quotes no password", (line, message) => {
  const attempt = () => read(line, { ETCDCTL_PASSWORD: "hunter2" });
  expect(attempt).toThrow(message);
  expect(attempt).not.toThrow("hunter2");
});
