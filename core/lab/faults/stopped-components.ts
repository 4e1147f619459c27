/** The components that were stopped in a window. They are listed and healed with the other faults. */
import { CommandError } from "../../contract/backend.ts";
import { COMPONENT_LABELS } from "../../contract/control-plane/components.ts";
import { type ComponentView, isComponent } from "../../contract/members/state.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import type { StoppedComponentControl } from "../../userland/fault-control.ts";
import { UnitError } from "../../userland/world.ts";
import type { Concealment } from "../observation/concealment.ts";
import type { TimelineNote } from "../observation/observation.ts";

interface Parts {
  readonly labId?: string | undefined;
  readonly hosts: readonly SimulatedHost[];
  machine(host: string): SimulatedHost;
  readonly concealment: Pick<Concealment, "isActive">;
  note(what: TimelineNote): void;
}

const idOf = ({ host, name }: ComponentView): string => `stopped:${host}/${name}`;
const labelOf = ({ host, name }: ComponentView): string => `the ${COMPONENT_LABELS[name]} on ${host}`;
const failureOf = (part: ComponentView, { message }: Error): string =>
  `failed to start ${labelOf(part)}: ${message.split("\n")[0]!}`;

export class StoppedComponents implements StoppedComponentControl {
  constructor(private readonly parts: Parts) {}

  list(): { readonly id: string; readonly text: string }[] {
    return this.all().map((part) => ({ id: idOf(part), text: `${labelOf(part)} is stopped` }));
  }

  /** @param id absent: all of them @throws CommandError that names each failure, after the others have started */
  async start(id?: string): Promise<void> {
    const failures: string[] = [];
    for (const part of this.all().filter((one) => id === undefined || idOf(one) === id)) {
      try {
        await this.startOne(part);
      } catch (error) {
        if (!(error instanceof UnitError)) throw error;
        failures.push(failureOf(part, error));
      }
    }
    if (failures.length > 0) throw new CommandError("failed", failures.join("\n"));
  }

  private async startOne(part: ComponentView): Promise<void> {
    const machine = this.parts.machine(part.host);
    if (part.pod === true) await machine.turnPart("kubelet", true);
    const started = machine.turnPart(part.name, true);
    if (part.pod === true || part.name === "kubelet") return started;
    // The unit may wait for an etcd that is still down.
    started.catch((error: Error) =>
      this.parts.note({ host: part.host, kind: "service", text: failureOf(part, error), tone: "bad" }),
    );
  }

  /** None in a drill, where stopping a component is a part of the learner's solution. */
  private all(): ComponentView[] {
    const { labId, concealment, hosts } = this.parts;
    if (concealment.isActive || labId?.startsWith("drill~") === true) return [];
    return hosts
      .flatMap((host) => host.parts.views())
      .filter(isComponent)
      .filter(({ stoppedAt }) => stoppedAt !== undefined);
  }
}
