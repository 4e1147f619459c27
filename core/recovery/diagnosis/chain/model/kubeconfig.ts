/** The current context of a kubeconfig, without its secrets. */
import { posix } from "node:path";
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { at, listAt, textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { type Answer, kubectlAnswer } from "./answers.ts";
import { type Parsed, parsedYaml } from "./component.ts";
import type { HostFacts } from "./host-facts.ts";

export class Kubeconfig {
  readonly cluster: unknown;
  readonly user: unknown;

  private constructor(
    private readonly facts: HostFacts,
    readonly parsed: Parsed,
  ) {
    const named = (list: string, name: string): unknown =>
      at(
        listAt(parsed.value, `${list}s`).find((one) => textAt(one, "name") === name),
        list,
      );
    const context = named("context", textAt(parsed.value, "current-context"));
    this.cluster = named("cluster", textAt(context, "cluster"));
    this.user = named("user", textAt(context, "user"));
  }

  static at(facts: HostFacts, path: string | undefined): Kubeconfig | undefined {
    const file = path === undefined ? undefined : facts.file(path);
    return file && new Kubeconfig(facts, parsedYaml(file));
  }

  get file(): string {
    return this.parsed.file;
  }

  get server(): string {
    return textAt(this.cluster, "server");
  }

  /** The result of a request with it. */
  get answer(): Answer | undefined {
    const section = this.facts.seen.first("as", this.file);
    return section && kubectlAnswer(section, `kubectl --kubeconfig ${this.file}`);
  }

  /** Embedded data is left out. */
  lineOf(key: string): Evidence {
    const [line] = this.facts.linesWith([this.parsed], new RegExp(`^[ -]*${key}(-data)?:`));
    return line === undefined
      ? this.facts.about(this.file, `It has no ${key}.`)
      : { ...line, text: line.text.replace(/(?<=-data: ).*/, "...") };
  }

  /** The file that a key of its cluster or its user names. */
  pathOf(key: string): string | undefined {
    const path = textAt(this.cluster, key) || textAt(this.user, key);
    return path === "" ? undefined : posix.resolve(posix.dirname(this.file), path);
  }

  embedded(key: string): string | undefined {
    const data = textAt(this.cluster, `${key}-data`) || textAt(this.user, `${key}-data`);
    return data === "" ? undefined : Buffer.from(data, "base64").toString();
  }
}
