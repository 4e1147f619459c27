/** The entry point of a saved replay. */
import { mount } from "svelte";
import "@xterm/xterm/css/xterm.css";
import "../styles/tokens.css";
import "../styles/base.css";
import { App, contextOf } from "../state/app.svelte.ts";
import Player from "./Player.svelte";

// A replay has no backend.
const nothing = (): void => undefined;
const app = new App({ send: nothing, onFrame: nothing, onConnection: nothing, resync: nothing });
mount(Player, { target: document.getElementById("app")!, context: contextOf(app) });
