/** The `file` check: the existence and content of a file on a host. */
import * as v from "valibot";
import { boolean, pattern, text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { all, bad, good, short, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "file",
  runs: "often",
  args: ({ host }) =>
    v.object({
      host,
      path: text,
      exists: v.optional(boolean),
      equals: v.optional(text),
      contains: v.optional(text),
      matches: v.optional(pattern),
    }),
  async evaluate(args, inspector): Promise<Verdict> {
    const { host, path } = args;
    const content = inspector.file(host, path);
    if (args.exists === false)
      return content === undefined ? good(`${path} does not exist on ${host}`) : bad(`${host} still has ${path}`);
    if (content === undefined) return bad(`${host} has no ${path}`);
    const text = content.toString();
    // the expected text is often the answer to the task, so it is not shown
    const unexpected =
      text.trim() === ""
        ? `${path} on ${host} is empty`
        : `${path} on ${host} contains "${short(text.trim())}", which is not what the task asks for`;
    return all(
      [
        args.equals !== undefined && text.trim() !== args.equals.trim() ? bad(unexpected) : undefined,
        args.contains !== undefined && !text.includes(args.contains)
          ? bad(`${path} on ${host} does not contain ${args.contains}`)
          : undefined,
        args.matches !== undefined && !args.matches.test(text) ? bad(unexpected) : undefined,
      ],
      (args.equals ?? args.contains ?? args.matches) !== undefined
        ? `${path} on ${host} has the expected content`
        : `${path} exists on ${host}`,
    );
  },
});
