/** The UI's entry point. */
import { mount } from "svelte";
import "@xterm/xterm/css/xterm.css";
import "./styles/tokens.css";
import "./styles/base.css";
import App from "./App.svelte";
import { showOpenedClass } from "./classroom/show.ts";
import { addNonceToStyles } from "./terminal/style-nonce.ts";

addNonceToStyles();
showOpenedClass();
const target = document.getElementById("app");
if (target === null) throw new Error("index.html has no #app");
mount(App, { target });
