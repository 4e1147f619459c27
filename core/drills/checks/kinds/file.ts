/** The `file` check: the existence and content of a file on a host. */
import type { CheckKind } from "../kind.ts";
import { all, bad, type Evaluate, good, short } from "../verdict.ts";

const evaluate: Evaluate = (args, inspector) => {
  const [host, path] = [args.text("host"), args.text("path")];
  const content = inspector.file(host, path);
  if (args.has("exists") && !args.flag("exists"))
    return Promise.resolve(
      content === undefined ? good(`${path} does not exist on ${host}`) : bad(`${host} still has ${path}`),
    );
  if (content === undefined) return Promise.resolve(bad(`${host} has no ${path}`));
  const text = content.toString();
  // the expected text is often the answer to the task, so it is not shown
  const unexpected =
    text.trim() === ""
      ? `${path} on ${host} is empty`
      : `${path} on ${host} contains "${short(text.trim())}", which is not what the task asks for`;
  return Promise.resolve(
    all(
      [
        args.has("equals") && text.trim() !== args.text("equals").trim() ? bad(unexpected) : undefined,
        args.has("contains") && !text.includes(args.text("contains"))
          ? bad(`${path} on ${host} does not contain ${args.text("contains")}`)
          : undefined,
        args.has("matches") && !args.pattern("matches").test(text) ? bad(unexpected) : undefined,
      ],
      ["equals", "contains", "matches"].some((name) => args.has(name))
        ? `${path} on ${host} has the expected content`
        : `${path} exists on ${host}`,
    ),
  );
};

export const kind: CheckKind = {
  name: "file",
  takes: { host: "host!", path: "text!", exists: "boolean", equals: "text", contains: "text", matches: "pattern" },
  evaluate,
};
