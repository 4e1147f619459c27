import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good } from "../verdict.ts";

const evaluate: Evaluate = (args, eyes) => {
  const [host, name] = [args.text("host"), args.text("flag")];
  const settings = eyes.settings(host);
  if (settings === undefined) return Promise.resolve(bad(`etcd is not running on ${host}`));
  const value = settings.get(name);
  if (args.flag("absent"))
    return Promise.resolve(
      value === undefined || value === "false" ? good(`etcd on ${host} runs without --${name}`) : bad(`etcd on ${host} runs with --${name}=${value}`),
    );
  if (value === undefined) return Promise.resolve(bad(`etcd on ${host} runs without --${name}`));
  const wrong = (args.has("is") && value !== args.text("is")) || (args.has("matches") && !args.pattern("matches").test(value));
  return Promise.resolve(
    wrong
      ? bad(`etcd on ${host} runs with --${name}=${value}${args.has("is") ? `; it should be ${args.text("is")}` : ", which is not what the task asks for"}`)
      : good(`etcd on ${host} runs with --${name}=${value}`),
  );
};

export const kind: CheckKind = { name: "flag", takes: { host: "host!", flag: "text!", is: "text", matches: "pattern", absent: "boolean" }, evaluate };
