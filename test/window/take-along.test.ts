/** A trainer's way from a live kubeadm lab to a picture and a replay. It also runs in the desktop app. */
import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterEach, describe, expect, onTestFinished, test } from "vitest";
import { openRecording } from "../../core/contract/recording/file.ts";
import { quorumLabSync } from "../shell/quorum-lab.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath, launchChromium } from "./browser.ts";
import { programIsBuilt, ProgramWindow } from "./program-window.ts";
import { openReplay, recordedText } from "./saved-replay.ts";

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "saving from a live lab (apt-get install chromium; npm run build)",
  { timeout: 300_000 },
  () => {
    let window: ProgramWindow;
    afterEach((context) => window?.closeAfter(context), 60_000);

    test("the replay has the chosen range, and neither it nor the recording has any of the secrets that were typed or printed", async () => {
      window = await ProgramWindow.open(180_000, (base) => {
        const shape = ["--template", "kubeadm", "--members", "1"];
        expect(quorumLabSync(["lab", "create", "kube", ...shape, "--labs", join(base, "labs")]).status).toBe(0);
        return ["--lab", "kube"];
      });
      const { page } = window;
      let count = 0;
      const run = async (command: string): Promise<string> => {
        await page.getByTestId("terminal-input-m1").focus();
        await page.keyboard.type(`${command}; echo; echo end-$((${++count}))\n`);
        await page.locator(".xterm-rows").getByText(`end-${count}`).waitFor();
        return page.locator(".xterm-rows").innerText();
      };
      const fromMenu = async (name: string): Promise<void> => {
        await page.getByRole("button", { name: "Save", exact: true }).click();
        await page.getByRole("menuitem", { name }).click();
      };
      await page.getByTestId("welcome-close").click();
      await run("until kubectl get sa default; do sleep 1; done; echo too-early; sleep 3");
      await run("kubectl create secret generic db --from-literal=password=correct-horse");
      await run("kubectl get secret db -o yaml");
      expect(await run("kubectl get secret db -o jsonpath={.data.password} | base64 -d")).toContain("correct-horse");
      const secrets = [
        "correct-horse",
        Buffer.from("correct-horse").toString("base64"),
        /[a-z\d]{6}\.([a-z\d]{16})/.exec(await run("kubeadm token create"))![1]!,
        /eyJ[\w-]{20}/.exec(await run("kubectl create token default"))![0],
        /^[\w+/]{64}$/m.exec(await run("head -3 /etc/kubernetes/pki/ca.key"))![0],
        /data: (\S{60})/.exec(await run("grep key-data /etc/kubernetes/admin.conf | cut -c1-90"))![1]!,
      ];
      const token = new URL(page.url()).hash.slice(1);
      if (token !== "") secrets.push((await run(`echo ${token}`), token));
      await run("kubectl create deployment web --image=nginx; kubectl rollout status deployment web");

      expect(await window.saved(() => fromMenu("Save picture as SVG"))).toContain(">API server</text>");
      const png = readFileSync(await window.savedFile(() => fromMenu("Save picture as PNG")));
      expect(png.toString("latin1", 1, 4)).toBe("PNG");

      await fromMenu("Save a replay");
      const start = page.getByRole("combobox", { name: "From" });
      await start.selectOption({ label: (await start.getByText("create secret").innerText()).trim() });
      await page.getByTestId("save-contents").getByText("Hidden:").waitFor();
      expect(await violationsInThemes(page)).toEqual([]);
      const path = join(window.base, "replay.html");
      copyFileSync(await window.savedFile(() => page.getByTestId("recording-go").click()), path);

      const lines = recordedText(path);
      const output = [...lines.matchAll(/"data":("(?:[^"\\]|\\.)*")/g)].map(([, data]) => JSON.parse(data!)).join("");
      expect(secrets.filter((secret) => (lines + output).includes(secret))).toEqual([]);
      expect(output).toContain("--from-literal=password=*************");
      expect(output).not.toContain("\ntoo-early");

      const recording = async (hidesSecrets: boolean): Promise<string> => {
        await fromMenu("Save a replay");
        await page.getByRole("radio", { name: "Recording (.qrec)" }).click();
        if (!hidesSecrets) await page.getByTestId("leave-secrets").uncheck();
        const bytes = readFileSync(await window.savedFile(() => page.getByTestId("recording-go").click()));
        const { book, facts } = await openRecording(new Uint8Array(bytes), "saved");
        expect(book!.get(btoa("/registry/deployments/default/web"), facts.to)!.value).not.toBe("");
        return gunzipSync(bytes).toString();
      };
      const hidden = await recording(true);
      expect(secrets.filter((secret) => hidden.includes(secret))).toEqual([]);
      expect(await recording(false)).toContain("correct-horse");

      const browser = await launchChromium();
      onTestFinished(() => browser.close());
      const replay = await openReplay(browser, path);
      await replay.getByTestId("scrub").press("End");
      await replay.locator(".xterm-rows").getByText("successfully rolled out").waitFor();
      await replay.getByTestId("component-m1-kube-scheduler").waitFor();
    });
  },
);
