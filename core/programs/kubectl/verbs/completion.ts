/** The `completion` verb: prints a shell script that completes kubectl's commands and flags. */
import type { Command } from "../../cobra/command.ts";
import { completionScript } from "../../cobra/completion.ts";
import type { KubectlCommand } from "../command.ts";
import { KubectlError } from "../failures.ts";

const asCobra = ({ name, short, flags = [], commands = [] }: KubectlCommand): Command => ({
  use: name,
  short,
  flags,
  commands: commands.map(asCobra),
});

/** @param root the command tree; a function, because this command is part of it */
export function completion(root: () => KubectlCommand): KubectlCommand {
  return {
    name: "completion",
    use: "SHELL",
    short: "Output shell completion code for the specified shell (bash, zsh, fish, or powershell)",
    examples: ["source <(kubectl completion bash)", "alias k=kubectl", "complete -o default -F __start_kubectl k"],
    run: (session) => {
      const usage = (text: string): KubectlError =>
        new KubectlError(`${text}\nSee 'kubectl completion -h' for help and examples`);
      const [shell, ...more] = session.flags.args;
      if (shell === undefined) throw usage("Shell not specified.");
      if (more.length > 0) throw usage("Too many arguments. Expected only the shell type.");
      const script = completionScript(asCobra(root()), shell);
      if (script === undefined) throw usage(`Unsupported shell type ${JSON.stringify(shell)}.`);
      session.print(script);
      return Promise.resolve(undefined);
    },
  };
}
