/** What the user has entered about real etcd in the new-lab dialog. */
import type { RealEtcdChoice } from "../../../core/contract/labs/state.ts";
import { text } from "../../text/index.ts";

export class RealEtcdForm {
  on = $state(false);
  directory = $state("");
  hosts = $state("");
  next = $state("");

  get choices(): RealEtcdChoice[] {
    if (!this.on) return [];
    const hosts = this.hosts.split(/[\s,]+/).filter((host) => host !== "" && host !== text.labs.real.allHosts);
    const next = this.next.trim();
    return [this.directory.trim(), ...(next === "" ? [] : [next])].map((directory) => ({ directory, hosts }));
  }

  /** "" if the choices can be sent */
  get problem(): string {
    const { choices } = this;
    if (choices.some(({ directory }) => !/^(?:\/|[A-Za-z]:[\\/])/.test(directory))) return text.labs.real.notAbsolute;
    return choices[0]?.hosts.some((host) => !/^m\d$/.test(host)) === true ? text.labs.real.badHosts : "";
  }
}
