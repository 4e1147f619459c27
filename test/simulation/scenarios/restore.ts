import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "a snapshot is saved while clients write and members restart; then all data is lost and a new cluster is restored, sometimes with a power loss during the restore",
  async play(stage) {
    await stage.begin();
    await stage.pass(stage.some(200, 2500));
    if (stage.chance(0.5)) stage.any().restart();
    const host = stage.any();
    await stage.until(`${host.name} is running`, () => host.member !== undefined, 15_000);
    const backup = await stage.operator.save(host);
    await stage.pass(stage.some(0, 1500));
    await stage.restore(backup, stage.chance(0.4) ? 1_000_000 : 0);
    await stage.pass(stage.some(200, 1500));
    stage.any().restart();
    await stage.pass(stage.some(0, 1500));
  },
};
