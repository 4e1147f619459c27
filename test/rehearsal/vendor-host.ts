/** Runs a vendor's printed blocks in bash, on a host that is a temporary directory with stand-ins for the programs. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { marked, type Token, type Tokens } from "marked";
import type { Scenario } from "../../core/contract/rehearsal/state.ts";
import type { RunbookInput } from "../../core/recovery/runbook/markdown/index.ts";
import { managedRunbook } from "../../core/recovery/runbook/markdown/vendors/index.ts";

/** Each records its call and succeeds, so that no block can reach a real one. */
const PROGRAMS =
  "crictl docker etcd-manager-ctl etcdctl install ip k0s k3s kubectl oc rke2 rke2-killall.sh scp ssh sudo systemctl talosctl";

export interface Block {
  /** "On `cp1`:" */
  readonly label: string;
  readonly commands: string;
}

export const sectionText = (input: RunbookInput, scenario: Scenario): string =>
  managedRunbook(input)!.section(scenario)!.blocks.join("\n\n");

export function blocksIn(tokens: readonly Token[]): Block[] {
  const content = tokens.filter(({ type }) => type !== "space");
  return content.flatMap((token, at) => {
    if (token.type === "blockquote") return blocksIn((token as Tokens.Blockquote).tokens);
    return token.type === "code" ? { label: content[at - 1]!.raw.trim(), commands: (token as Tokens.Code).text } : [];
  });
}

/** @param title the beginning of the step's title */
export function stepOf(
  input: RunbookInput,
  scenario: Scenario,
  title: string,
): Record<"actions" | "verify" | "backOut", Block[]> {
  const text = sectionText(input, scenario)
    .split(/^### \d+\. /m)
    .find((one) => one.startsWith(title))!;
  const [actions, verify, backOut] = text
    .split(/^(?=\*\*Verify:|> \*\*To back out:)/m)
    .map((part) => blocksIn(marked.lexer(part)));
  return { actions: actions!, verify: verify!, backOut: backOut! };
}

export class VendorHost {
  readonly root = mkdtempSync(join(tmpdir(), "vendor-"));

  constructor() {
    for (const name of PROGRAMS.split(" ")) this.standIn(name, "");
  }

  write(path: string, content: string | Buffer): void {
    mkdirSync(dirname(this.root + path), { recursive: true });
    writeFileSync(this.root + path, content, { mode: 0o755 });
  }

  /** @returns undefined if there is no such file */
  read(path: string): string | undefined {
    return existsSync(this.root + path) ? readFileSync(this.root + path, "utf8") : undefined;
  }

  remove(path: string): void {
    rmSync(this.root + path, { recursive: true });
  }

  standIn(name: string, script: string): void {
    this.write(`/bin/${name}`, `#!/bin/bash\necho "${name} $*" >> "$HOME/calls"\n${script}\n`);
  }

  /** The stand-ins' command lines, a line each. */
  get calls(): string {
    return (this.read("/calls") ?? "").replaceAll(this.root, "");
  }

  /**
   * @param locked a file that is locked meanwhile, as etcd locks its database
   * @returns the last line of the output
   */
  paste(block: Block | undefined, variables: Readonly<Record<string, string>> = {}, locked?: string): string {
    const commands = block!.commands.replace(/(?<![\w/.])\/(etc|var|usr|home|data)\//g, `${this.root}$&`);
    const [program, ...args] = [...(locked === undefined ? [] : ["flock", this.root + locked]), "bash", "-c", commands];
    const env = { PATH: `${this.root}/bin:${process.env["PATH"]}`, HOME: this.root, ...variables };
    const { stdout } = spawnSync(program, args, { env, cwd: this.root, encoding: "utf8" });
    return stdout.trim().split("\n").at(-1)!.replaceAll(this.root, "");
  }

  close(): void {
    rmSync(this.root, { recursive: true, force: true });
  }
}
