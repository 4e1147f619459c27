/** The UI's entry point. */
import { mount } from "svelte";
import "@xterm/xterm/css/xterm.css";
import "./styles/tokens.css";
import "./styles/base.css";
import { startLessonAfterDrill } from "./actions/drills.ts";
import Root from "./App.svelte";
import { showOpenedClass } from "./classroom/show.ts";
import { listenToHelpMenu } from "./glossary/actions.ts";
import { prefetchComponents } from "./lazy.ts";
import { connectToBackend } from "./link/backend-connection.ts";
import { App, contextOf } from "./state/app.svelte.ts";
import { addNonceToStyles } from "./terminal/style-nonce.ts";

addNonceToStyles();
const app = new App(connectToBackend());
showOpenedClass(app);
listenToHelpMenu(app);
app.lab.onSnapshot(() => startLessonAfterDrill(app));
prefetchComponents(app.lab);
const target = document.getElementById("app");
if (target === null) throw new Error("index.html has no #app");
mount(Root, { target, context: contextOf(app) });
