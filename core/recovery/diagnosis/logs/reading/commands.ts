/** Recognizes what a person typed in a pasted terminal session. It is no message of etcd, and often has secrets. */

const PROGRAMS = "sudo|export|etcdctl|etcdutl|kubeadm|kubectl|talosctl|patronictl|journalctl|systemctl|crictl|curl";

const PROMPT = new RegExp(
  `^(?:${[
    // user@host in bash, zsh and fish, also after the name of an environment
    String.raw`(?:\([^)]{1,64}\) )?\[?(?:[\w.-]{1,64}|I have no name!)@[\w.-]{1,253}(?:[: ][^#$%>"]{0,256})?[#$%>](?: |$)`,
    // bash and BusyBox without a profile, SUSE, and PowerShell
    String.raw`(?:(?:ba)?sh-[\d.]{1,8}|(?:[\w.-]{1,64}:)?[/~][\w./-]{0,256} ?)[#$] |PS [A-Z/][^>]{0,256}> `,
    String.raw`[$❯➜] |[#%+] (?=[\w./-]{1,128}=|[a-z./][\w./-]{0,128}(?: |$))`,
    // any other prompt, or none, before a well-known program
    String.raw`(?:[^"]{0,80}[#$%>] )?(?=(?:ETCDCTL_\w{1,32}=\S{0,256} ){0,8}(?:${PROGRAMS}) [-a-zA-Z])`,
  ].join("|")})`,
);

/** @returns what follows the prompt; undefined if the line is not a command */
export function typedCommand(line: string): string | undefined {
  const prompt = PROMPT.exec(line);
  return prompt === null ? undefined : line.slice(prompt[0].length);
}
