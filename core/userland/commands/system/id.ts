/** id: prints a user's user and group IDs. */
import { currentUser } from "../../../base/platform/permissions/user.ts";
import type { Database } from "../../accounts.ts";
import type { Commands } from "../command.ts";
import { ToolError, tool } from "../shared/tool.ts";

export const id = tool("id", "u,user g,group G,groups n,name r,real a", (call) => {
  const { accounts, words } = call;
  const user = words[0] === undefined ? currentUser() : accounts.user(words[0]);
  if (user === undefined) throw new ToolError(`‘${words[0]!}’: no such user`);
  const only = call.last("u", "g", "G");
  const text = (database: Database, number: number): string =>
    only === undefined
      ? `${number}(${accounts.name(database, number)})`
      : call.has("n")
        ? accounts.name(database, number)
        : String(number);
  const [u, g, all] = [text("passwd", user.uid), text("group", user.gid), user.groups.map((one) => text("group", one))];
  call.io.stdout.write(`${{ u, g, G: all.join(" ") }[only ?? ""] ?? `uid=${u} gid=${g} groups=${all.join(",")}`}\n`);
});

export const commands: Commands = { id };
