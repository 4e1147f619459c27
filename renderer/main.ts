/** The UI's entry point. */
import { mount } from "svelte";
import "@xterm/xterm/css/xterm.css";
import "./styles/tokens.css";
import "./styles/base.css";
import Root from "./App.svelte";
import { showOpenedClass } from "./classroom/show.ts";
import { connectToBackend } from "./link/backend-connection.ts";
import { App, contextOf } from "./state/app.svelte.ts";
import { addNonceToStyles } from "./terminal/style-nonce.ts";

addNonceToStyles();
const app = new App(connectToBackend());
showOpenedClass(app);
const target = document.getElementById("app");
if (target === null) throw new Error("index.html has no #app");
mount(Root, { target, context: contextOf(app) });
