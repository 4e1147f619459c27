/** Opens a lab of the template `kubeadm-vip` on its picture. The window's previous lab keeps running. */
import { type LabSummary, VIP_SHAPE } from "../../core/contract/labs/state.ts";
import type { App } from "../state/app.svelte.ts";
import { freeName } from "./free-name.ts";

const NAME = "kubernetes";

/** A lab that an earlier click created. Another click returns to that lab, so that the library does not fill up. */
const isReusable = ({ name, shape, state }: LabSummary): boolean =>
  new RegExp(`^${NAME}(-\\d+)?$`).test(name) && shape?.workers !== undefined && state !== "elsewhere";

export async function openKubernetesLab({ lab, labs, preferences, rewind, welcome }: App): Promise<void> {
  if (lab.past !== null) rewind.goLive();
  await labs.move(async () => {
    const { labs: all } = await lab.call("labs.list", {});
    const name = freeName(
      NAME,
      all.map((one) => one.name.toLowerCase()),
    );
    const { id } = all.find(isReusable) ?? (await lab.call("labs.create", { name, shape: VIP_SHAPE }));
    await lab.call("labs.open", { id, left: "runs" });
    welcome.offerDeploymentIn(id);
    preferences.set("view", "cluster");
    preferences.set("dockOpen", true);
    await preferences.saved();
    return id;
  });
}
