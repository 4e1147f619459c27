/** `kubectl auth whoami` and `can-i`. */
import { flag, type KubectlCommand } from "../command.ts";
import { KubectlError } from "../failures.ts";
import { byText, isPlainObject, type Json, listAt, mapsAt, textAt } from "../objects/json.ts";
import { tableText } from "../output/tabwriter.ts";
import type { Session } from "../session.ts";

interface Rule {
  readonly group: string;
  readonly resource: string;
  readonly name: string;
  readonly url: string;
  readonly verbs: readonly string[];
}

/** One rule for each resource in a review, with all its verbs, in kubectl's order. */
function rulesOf(review: Json): Rule[] {
  const each = (rule: Json, list: string): string[] =>
    listAt(rule, list).length === 0 ? [""] : listAt(rule, list).map(String);
  const rules = new Map<string, Rule>();
  for (const rule of mapsAt(review, "status.resourceRules")) {
    const things = each(rule, "apiGroups").flatMap((group) =>
      each(rule, "resources").flatMap((resource) =>
        each(rule, "resourceNames").map((name) => ({ group, resource, name })),
      ),
    );
    for (const thing of things) {
      const key = JSON.stringify(thing);
      rules.set(key, {
        ...thing,
        url: "",
        verbs: [...new Set([...(rules.get(key)?.verbs ?? []), ...each(rule, "verbs")])],
      });
    }
  }
  const paths = mapsAt(review, "status.nonResourceRules").flatMap((rule) =>
    each(rule, "nonResourceURLs").flatMap((url) =>
      each(rule, "verbs").map((verb) => ({ group: "", resource: "", name: "", url, verbs: [verb] })),
    ),
  );
  const text = ({ verbs, group, resource, name, url }: Rule): string =>
    [verbs.join(" "), group, resource, name, url, ""].join("]");
  return [...rules.values(), ...paths].sort((a, b) => byText(text(a), text(b)));
}

async function canI(session: Session): Promise<number> {
  const { flags, args, client } = session;
  const namespace = flags.bool("all-namespaces") ? "" : session.namespace;
  if (flags.bool("list")) {
    const answer = await client.send("POST", "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews", {
      body: { kind: "SelfSubjectRulesReview", apiVersion: "authorization.k8s.io/v1", spec: { namespace } },
    });
    const rows = rulesOf(answer).map(({ group, resource, name, url, verbs }) => [
      group === "" ? resource : resource.replace(/^[^/]*/, `$&.${group}`),
      `[${url}]`,
      `[${name}]`,
      `[${verbs.join(" ")}]`,
    ]);
    session.print(
      tableText(
        flags.bool("no-headers") ? rows : [["Resources", "Non-Resource URLs", "Resource Names", "Verbs"], ...rows],
      ),
    );
    return 0;
  }
  if (args.length !== 2 && args.length !== 3)
    throw new KubectlError(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    );
  const [verb = "", what = "", third = ""] = args;
  let spec: Json;
  if (what.startsWith("/")) spec = { nonResourceAttributes: { verb, path: what } };
  else {
    const [type = "", inner = ""] = what.split("/");
    const mapping = type === "*" ? undefined : await session.discovery.lookUp(type);
    if (mapping === undefined && type !== "*")
      session.warn(`Warning: the server doesn't have a resource type '${type}'\n\n`);
    if (mapping?.namespaced === false && !flags.bool("all-namespaces"))
      session.warn(
        `Warning: resource '${mapping.plural}' is not namespace scoped${mapping.group === "" ? "" : ` in group '${mapping.group}'`}\n\n`,
      );
    spec = {
      resourceAttributes: {
        verb,
        group: mapping?.group ?? (type === "*" ? "*" : ""),
        resource: mapping?.plural ?? type,
        subresource: flags.string("subresource"),
        namespace,
        name: inner || third,
      },
    };
  }
  const answer = await client.send("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", {
    body: { kind: "SelfSubjectAccessReview", apiVersion: "authorization.k8s.io/v1", spec },
  });
  const allowed = isPlainObject(answer["status"]) && answer["status"]["allowed"] === true;
  const reason = textAt(answer, "status.reason");
  if (!flags.bool("quiet")) session.print(allowed ? "yes\n" : `no${reason === "" ? "" : ` - ${reason}`}\n`);
  return allowed ? 0 : 1;
}

export const auth: KubectlCommand = {
  name: "auth",
  short: "Inspect authorization",
  commands: [
    {
      name: "can-i",
      use: "VERB [TYPE | TYPE/NAME | NONRESOURCEURL]",
      short: "Check whether an action is allowed",
      flags: [
        flag.bool("list", "list all allowed actions"),
        flag.bool("no-headers", "do not print headers"),
        flag.bool("quiet", "print nothing; only set the exit code", { shorthand: "q" }),
        flag.bool("all-namespaces", "check in all namespaces", { shorthand: "A" }),
        flag.string("subresource", "subresource, such as log"),
      ],
      run: canI,
    },
    {
      name: "whoami",
      short: "Show the user that the server authenticates you as",
      run: async (session) => {
        const answer = await session.client.send("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", {
          body: { kind: "SelfSubjectReview", apiVersion: "authentication.k8s.io/v1" },
        });
        const info = mapsAt({ one: [answer] }, "one")[0]!;
        const extra = Object.entries(
          (isPlainObject(info["status"]) && isPlainObject(info["status"]["userInfo"])
            ? info["status"]["userInfo"]["extra"]
            : undefined) ?? {},
        );
        const uid = textAt(answer, "status.userInfo.uid");
        session.print(
          tableText([
            ["ATTRIBUTE", "VALUE"],
            ["Username", textAt(answer, "status.userInfo.username")],
            ...(uid === "" ? [] : [["UID", uid]]),
            ["Groups", `[${listAt(answer, "status.userInfo.groups").map(String).join(" ")}]`],
            ...extra.map(([name, value]) => [`Extra: ${name}`, `[${(value as unknown[]).map(String).join(" ")}]`]),
          ]),
        );
        return undefined;
      },
    },
  ],
};
