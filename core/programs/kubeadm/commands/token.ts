/** `kubeadm token`: bootstrap tokens are secrets in kube-system, so they need the API server. */
import { secretText, TOKEN_TYPE } from "../../../kubernetes/client/bootstrap-tokens.ts";
import type { Command } from "../../cobra/command.ts";
import type { FlagSet } from "../../cobra/flags.ts";
import { Api, SYSTEM } from "../cluster/api.ts";
import { joinCommandParts, newToken, tokenSecret } from "../cluster/tokens.ts";
import { NODE_TOKEN_GROUP } from "../configuration.ts";
import { KubeadmError, type KubeadmHost, wrapped } from "../host.ts";
import { columns, residual } from "./columns.ts";
import { flag, KUBECONFIG, plain } from "./phases.ts";

const ask = <T>(machine: KubeadmHost, flags: FlagSet, work: (api: Api) => Promise<T>): Promise<T> =>
  Api.with(machine, flags.string("kubeconfig"), 0, work);

const CREATE_FLAGS = [
  KUBECONFIG,
  flag.string("certificate-key", "with --print-join-command, print the command for a control-plane node"),
  flag.string("description", "a description of the token's purpose"),
  flag.strings("groups", "extra groups that the token authenticates as", NODE_TOKEN_GROUP),
  flag.bool("print-join-command", "print the full join command instead of only the token"),
  { name: "ttl", kind: "duration", default: "24h", usage: "how long until the token expires; 0 means never" } as const,
  flag.strings("usages", "the ways in which the token can be used", "signing,authentication"),
];

async function create(machine: KubeadmHost, flags: FlagSet): Promise<void> {
  const [made = newToken()] = flags.args;
  const usages = flags.strings("usages").filter((one) => one !== "signing" && one !== "authentication");
  if (usages.length > 0)
    throw new KubeadmError(
      `invalid bootstrap token usage string: ${usages.join(",")}, valid usage options: signing,authentication`,
    );
  const group = flags.strings("groups").find((one) => !/^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/.test(one));
  if (group !== undefined)
    throw new KubeadmError(
      `bootstrap group "${group}" is invalid (must match \\Asystem:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]\\z)`,
    );
  const secret = tokenSecret(
    made,
    {
      ttl: `${flags.durationMs("ttl")}ms`,
      description: flags.string("description"),
      usages: flags.strings("usages"),
      groups: flags.strings("groups"),
    },
    machine.now(),
  );
  await ask(machine, flags, async (api) => {
    if ((await api.get("Secret", SYSTEM, secret.metadata.name!)) !== undefined)
      throw new KubeadmError(`a token with id "${made.slice(0, 6)}" already exists`);
    await api.create(secret);
    const plane = flags.changed("certificate-key")
      ? `--control-plane --certificate-key ${flags.string("certificate-key")}`
      : "";
    machine.say(
      flags.bool("print-join-command") ? `${joinCommandParts(api.client.access, made).join(" ")} ${plane}` : made,
    );
  });
}

async function remove(machine: KubeadmHost, flags: FlagSet): Promise<void> {
  if (flags.args.length === 0)
    throw new KubeadmError(`missing argument; 'token delete' is missing token of form "\\\\A([a-z0-9]{6})\\\\z"`);
  for (const name of flags.args) {
    if (!/^[a-z0-9]{6}(\.[a-z0-9]{16})?$/.test(name))
      throw new KubeadmError(`given token didn't match pattern "\\\\A([a-z0-9]{6})\\\\z" or "\\\\A([a-z0-9]{6})\\\\z"`);
    const id = name.slice(0, 6);
    await wrapped(
      `failed to delete bootstrap token "${id}"`,
      ask(machine, flags, (api) => api.remove("Secret", SYSTEM, `bootstrap-token-${id}`)),
    );
    machine.say(`bootstrap token "${id}" deleted`);
  }
}

async function list(machine: KubeadmHost, flags: FlagSet): Promise<void> {
  const secrets = await wrapped(
    "failed to list bootstrap tokens",
    ask(machine, flags, (api) => api.list("Secret", SYSTEM, `fieldSelector=type%3D${TOKEN_TYPE}`)),
  );
  const rows = secrets.map((secret) => {
    const read = (name: string): string => secretText(secret, name);
    const ends = read("expiration");
    const usages = ["authentication", "signing"].filter((one) => read(`usage-bootstrap-${one}`) === "true").join(",");
    const words = [usages, read("description"), read("auth-extra-groups")].map((one) => one || "<none>");
    return [
      `${read("token-id")}.${read("token-secret")}`,
      ends === "" ? "<forever>" : residual(Date.parse(ends) - machine.now()),
      ends || "<never>",
      ...words,
    ];
  });
  machine.io.stdout.write(columns([["TOKEN", "TTL", "EXPIRES", "USAGES", "DESCRIPTION", "EXTRA GROUPS"], ...rows]));
}

export const token: Command = {
  use: "token",
  short: "Manage bootstrap tokens",
  commands: [
    plain("create [token]", "Create a bootstrap token", CREATE_FLAGS, create),
    plain("delete [token-value] ...", "Delete bootstrap tokens", [KUBECONFIG], remove),
    plain("generate", "Generate and print a token without creating it on the server", [], (machine) =>
      machine.say(newToken()),
    ),
    plain("list", "List the bootstrap tokens", [KUBECONFIG], list),
  ],
};
