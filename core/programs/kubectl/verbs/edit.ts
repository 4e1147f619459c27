/** `kubectl edit`: opens an object in the editor, and reopens it until the server accepts the result. */
import { goJson } from "../../../kubernetes/schema/go-text.ts";
import { existsSync, readFileSync, rmSync, writeFileSync } from "../../../base/platform/permissions/fs.ts";
import { flag, type KubectlCommand } from "../command.ts";
import { objectName } from "../connection/discovery.ts";
import { KubectlError, StatusError, throwAll } from "../failures.ts";
import { isPlainObject, sorted, withAt } from "../objects/json.ts";
import { selectedObjects } from "../objects/targets.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import { FILE_FLAGS, manager, RECORD_FLAG, VALIDATE_FLAG } from "./flags.ts";
import { recorded } from "./last-applied.ts";
import { threeWayPatch } from "./three-way-patch.ts";
import { patch, validationOf } from "./write.ts";
import { parseObjectYaml } from "../../../kubernetes/server/objects/yaml-object.ts";

const HEAD =
  "# Please edit the object below. Lines beginning with a '#' will be ignored,\n# and an empty file will abort the edit. If an error occurs while saving this file will be\n# reopened with the relevant failures.\n#\n";

export const edit: KubectlCommand = {
  name: "edit",
  use: "(TYPE NAME | -f FILENAME)",
  short: "Edit an object on the server",
  flags: [
    ...FILE_FLAGS,
    flag.string("output", "the format to edit in: yaml or json", { shorthand: "o", default: "yaml" }),
    manager("kubectl-edit"),
    RECORD_FLAG,
    VALIDATE_FLAG,
  ],
  run: async (session) => {
    const { io } = session;
    const form = session.flags.string("output");
    if (form !== "yaml" && form !== "json") throw new KubectlError("the flag 'output' must be one of yaml|json");
    const { infos, errors } = await selectedObjects(session, session.args, { namesNeeded: false });
    throwAll(errors);
    if (infos.length === 0) throw new KubectlError("edit cancelled, no objects found");
    if (io.spawn === undefined) throw new KubectlError("cannot start an editor without a shell");
    for (const info of infos) {
      const name = `/tmp/kubectl-edit-${process.pid}${Date.now() % 1e6}.${form}`;
      const real = io.path(name);
      const clean = withAt(info.object, ["metadata", "managedFields"], undefined);
      let head = HEAD;
      let text = form === "json" ? `${goJson(sorted(clean), "    ")}\n` : yamlText(clean);
      for (;;) {
        writeFileSync(real, form === "json" && head === HEAD ? text : head + text);
        const editor = io.env["KUBE_EDITOR"] ?? io.env["EDITOR"] ?? "vi";
        const code = await io.spawn(["bash", "-c", `${editor} ${name}`], {});
        const edited = existsSync(real) ? readFileSync(real, "utf8") : "";
        if (code !== 0) throw new KubectlError(`there was a problem with the editor ${JSON.stringify(editor)}`);
        const plain = edited
          .split("\n")
          .filter((line) => !line.startsWith("#"))
          .join("\n");
        if (plain.trim() === "" || plain === text) {
          session.warn(
            plain.trim() === ""
              ? "Edit cancelled, saved file was empty.\n"
              : head === HEAD
                ? "Edit cancelled, no changes made.\n"
                : "Edit cancelled, no valid changes were saved.\n",
          );
          rmSync(real, { force: true });
          return head === HEAD ? undefined : 1;
        }
        text = plain;
        try {
          const wanted: unknown = parseObjectYaml(plain);
          if (!isPlainObject(wanted)) throw new KubectlError("the edited file does not contain an object");
          const made = threeWayPatch(clean, recorded(session, wanted), clean);
          await patch(session, info, made.kind, made.patch, { fieldValidation: validationOf(session) });
          session.print(`${objectName(info.mapping, info.name)} edited\n`);
          rmSync(real, { force: true });
          break;
        } catch (error) {
          if (!(error instanceof Error)) throw error;
          const why =
            error instanceof StatusError || error instanceof KubectlError || error.name.startsWith("YAML")
              ? error.message
              : undefined;
          if (why === undefined) throw error;
          head = `${HEAD}# ${info.mapping.plural} "${info.name}" was not valid:\n${why
            .split("\n")
            .map((line) => `# * ${line}\n`)
            .join("")}#\n`;
        }
      }
    }
    return undefined;
  },
};
