// The terminal's script. The gateway decides what a page shows; this script only posts each input,
// in order, and merges the reply into the page (see page.h).
"use strict";

const POLL_INTERVAL_MS = 2000;
const TYPING_DELAY_MS = 150;
const QUERY_TIMEOUT_MS = 6000;
const COMMAND_TIMEOUT_MS = 16000;
// Longer than a scanner takes for a key, and shorter than a person takes to pick up the scanner.
const BURST_PAUSE_MS = 500;
// Time for a user to notice that someone else has changed the lot.
const REACTION_MS = 700;
const MAX_QUEUED_INPUTS = 32;
const MAX_FILE_BYTES = 1 << 20;
const MAX_RECENT_USERS = 6;

const $ = (id) => document.getElementById(id);
const pageKind = () => document.body.dataset.page;
const isField = (node) => node?.matches?.("input, select, textarea") ?? false;
const isTextField = (node) => isField(node) && !["checkbox", "file", "hidden"].includes(node.type);
const valueOf = (field) => (field.type === "checkbox" ? (field.checked ? "true" : "") : field.value);
// Operate has one state per browser tab. Each other page has its own.
const storageKey = () => location.pathname + (location.pathname.endsWith("/operate") ? "" : location.search);

let queue = []; // The inputs that have had no reply, oldest first.
let savedFields = null; // After a reload, the fields to post until the first reply arrives.
let isBusy = false;
let isOffline = false;
let isActive = false; // True if the user has done anything since the last request.
let edits = 0;
let changedAt = 0;
let pollTimer;
let burst = {};

function applyTheme(theme) {
  document.documentElement.dataset.theme = theme;
}
applyTheme(localStorage.theme ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light"));

function readFields() {
  return Object.fromEntries([...document.querySelectorAll("main [name]")].map((field) => [field.name, valueOf(field)]));
}

function save() {
  document.body.setAttribute("aria-busy", queue.length > 0);
  if (pageKind() !== "operate" && pageKind() !== "command") return;
  const inputs = queue.filter((input) => !input.content && input.do !== "restore");
  sessionStorage[storageKey()] = JSON.stringify({ fields: savedFields ?? readFields(), inputs });
}

// ---- Merging a reply

function removeSiblings(first, end) {
  for (let node = first, next; node !== end; node = next) {
    next = node.nextSibling;
    node.remove();
  }
}

// Updates an element in place, so that the cursor, a finger on a button and the scroll position stay.
function merge(element, wanted, posted) {
  const isTyped = isField(element) && (!element.name || (element.name in posted && posted[element.name] !== valueOf(element)));
  const [typed, value] = isField(element) ? [valueOf(element), valueOf(wanted)] : [];
  const isUsers = (name) => name === "open" || (element.id === "scan" && name === "inputmode");
  for (const { name } of [...element.attributes]) if (!wanted.hasAttribute(name) && !isUsers(name)) element.removeAttribute(name);
  for (const { name, value } of wanted.attributes) if (element.getAttribute(name) !== value && !isUsers(name)) element.setAttribute(name, value);
  let next = element.firstChild;
  for (const child of [...wanted.childNodes]) {
    let match = next;
    while (child.id && match && match.id !== child.id) match = match.nextSibling;
    if (!match || match.nodeName !== child.nodeName || match.id !== child.id) {
      element.insertBefore(child, next);
      continue;
    }
    removeSiblings(next, match);
    next = match.nextSibling;
    if (child.nodeType === Node.ELEMENT_NODE) merge(match, child, posted);
    else if (match.data !== child.data) match.data = child.data;
  }
  removeSiblings(next, null);
  if (!isField(element) || element.type === "file") return;
  const text = isTyped && element.type !== "hidden" ? typed : value;
  if (valueOf(element) === text) return;
  if (element.type === "checkbox") element.checked = text !== "";
  else element.value = text;
}

function show(html, posted, mayMoveCursor) {
  const page = new DOMParser().parseFromString(html, "text/html");
  const changes = () => document.querySelector("[data-changes]")?.dataset.changes;
  const [changesBefore, hadConfirm] = [changes(), $("confirm")];
  const { address, focus } = page.body.dataset;
  document.title = page.title;
  merge(document.body, page.body, posted);
  if (changes() !== changesBefore || (!hadConfirm && $("confirm"))) changedAt = Date.now();
  if (address && !location.href.endsWith("/" + address)) history.replaceState(null, "", address);
  if (focus && mayMoveCursor) focusField($(focus));
  if (document.activeElement === document.body) focusField();
  if (pageKind() === "login") listRecentUsers();
}

function focusField(field) {
  field ??= $("scan") ?? $("name");
  if (!field || field === document.activeElement) return;
  field.focus({ preventScroll: field.id === "scan" });
  if ("replace" in field.dataset) field.select();
}

function showProblem(text) {
  $("contact").textContent = text;
  $("contact").hidden = false;
}

function showOffline(reason) {
  isOffline = true;
  document.body.classList.add("offline");
  for (const button of document.querySelectorAll("main button")) button.disabled = true;
  const command = queue.find((input) => input.command)?.command;
  const scans = queue.filter((input) => input.do === "scan").length;
  showProblem(
    `No contact with the plant. ${reason} ` +
      (command ? `"${command}" has had no reply; do not continue until it is confirmed.` : "This page may be out of date.") +
      ` Your entries are kept.${scans > 0 ? ` Scans waiting: ${scans}.` : ""}`,
  );
}

// ---- Sending

async function post(address, parameters, timeoutMs) {
  const body = Object.entries(parameters).map((pair) => pair.map((text) => encodeURIComponent(String(text).toWellFormed?.() ?? text)).join("="));
  const response = await fetch(address, {
    method: "POST",
    headers: { "Content-Type": "application/x-www-form-urlencoded", "Cohort-Terminal": "1" },
    body: body.join("&"),
    signal: AbortSignal.timeout(timeoutMs),
  });
  const isPage = response.headers.get("Content-Type")?.startsWith("text/html");
  return { status: response.status, text: await response.text(), isPage, location: response.headers.get("Cohort-Location") };
}

function send(input) {
  if (queue.length >= MAX_QUEUED_INPUTS) return showProblem(`Too many inputs are waiting; "${input.name}" was ignored.`);
  queue.push({ ...input, at: Date.now() });
  save();
  if (isOffline) showOffline("");
  exchange();
}

function schedule(delayMs) {
  clearTimeout(pollTimer);
  pollTimer = setTimeout(exchange, delayMs);
}

// Posts the oldest input, or else polls. An input stays in the queue until its reply has arrived.
async function exchange() {
  if (isBusy || pageKind() === "login") return;
  if (document.hidden && queue.length === 0) return schedule(POLL_INTERVAL_MS);
  isBusy = true;
  const input = queue[0];
  const fields = savedFields ?? readFields();
  const editsBefore = edits;
  const parameters = { ...fields, do: "poll", cursor: document.activeElement?.name?.slice(2) ?? "", active: isActive ? "1" : "", ...input };
  if (input?.wasSent) parameters.lost_ms = Date.now() - input.at;
  if (isOffline) delete parameters.stamp;
  if (input) input.wasSent = true;
  isActive = false;
  save();
  const timeoutMs = input?.command || input?.content ? COMMAND_TIMEOUT_MS : QUERY_TIMEOUT_MS;
  const reply = await post(location.href, parameters, timeoutMs).catch(() => null);
  isBusy = false;
  if (!reply || (reply.status >= 400 && !reply.isPage && !(reply.status === 413 && input))) {
    showOffline(reply?.text.trim() ?? "");
    return schedule(POLL_INTERVAL_MS / 2);
  }
  // A tap refers to the page as it was, so a poll that it has overtaken must not change the page.
  if (!input && queue.length > 0) return exchange();
  takeReply(reply, input, fields, edits === editsBefore);
  if (queue.length > 0) exchange();
  else schedule(edits === editsBefore ? POLL_INTERVAL_MS : TYPING_DELAY_MS);
}

function takeReply(reply, input, fields, isUntouched) {
  if (reply.location) return location.assign(reply.location);
  isOffline = false;
  if (reply.isPage) show(reply.text, savedFields ? {} : fields, isUntouched && queue.length <= 1);
  if (pageKind() === "login") return; // The input was not executed, and stays saved until the login.
  savedFields = null;
  if (input) queue.shift();
  if (reply.status === 413) showProblem("The input is too large, and was not recorded.");
  // Inputs that waited for a failed command would replace its message before anyone has read it.
  if (input?.command && queue.length > 0 && $("message")?.classList.contains("error")) {
    queue = [];
    $("message").append(" Repeat the scans that followed.");
  }
  save();
}

// ---- Logins

function recentUsers() {
  return JSON.parse(localStorage.recentUsers ?? "[]");
}

function listRecentUsers() {
  const buttons = recentUsers().map((name) => Object.assign(document.createElement("button"), { type: "button", textContent: name }));
  for (const button of buttons) button.dataset.action = "recent";
  $("recent").replaceChildren(...buttons);
}

async function changeLogin(address) {
  const fields = address === "login" ? readFields() : {};
  if (fields.password === "") return focusField($(fields.user ? "password" : "name"));
  if (document.body.dataset.changing) return;
  document.body.dataset.changing = "true";
  const reply = await post(address, fields, COMMAND_TIMEOUT_MS).catch(() => null);
  if (reply?.status === 204) {
    const names = new Set([fields.user?.trim(), ...recentUsers()].filter(Boolean));
    localStorage.recentUsers = JSON.stringify([...names].slice(0, MAX_RECENT_USERS));
    return location.reload();
  }
  delete document.body.dataset.changing;
  if (reply?.isPage) show(reply.text, {}, true);
  else showProblem(`No contact with the plant, so the user was not changed. ${reply?.text ?? ""}`);
}

const actions = {
  login: () => changeLogin("login"),
  logout: () => changeLogin("logout"),
  print: () => print(),
  theme: () => applyTheme((localStorage.theme = document.documentElement.dataset.theme === "dark" ? "light" : "dark")),
  recent: (button) => {
    $("name").value = button.textContent;
    changeLogin("login");
  },
};

// ---- Input

function pressEnter(field) {
  if (pageKind() === "login") return changeLogin("login");
  const text = field.value.trim();
  if (field.id === "scan") {
    field.value = "";
    field.inputMode = "none";
    if (text && pageKind() === "operate") send({ do: "scan", name: text });
    else if (text) location.assign("lot?id=" + encodeURIComponent(text));
    return;
  }
  const isOperate = pageKind() === "operate";
  const keys = burst.field === field ? burst : { keys: "", before: "" };
  if (isOperate) send({ do: "enter", name: field.name.slice(2), keys: keys.keys, before: keys.before });
  // The cursor moves at once, because the next keys may arrive before the reply.
  const peers = [...document.querySelectorAll(isOperate ? "[inputmode=decimal]" : "#form :is(input, select, textarea)")];
  const isNumber = /^[-+0-9.,eE]*$/.test(text);
  if (!peers.includes(field)) focusField();
  else if (!isOperate || isNumber) focusField(peers[peers.indexOf(field) + 1]);
}

document.addEventListener("keydown", (event) => {
  isActive = true;
  const isLetter = event.key.length === 1 && !event.metaKey && event.ctrlKey === event.altKey;
  const shortcut = /^F\d$/.test(event.key) && document.querySelector(`[aria-keyshortcuts=${event.key}]`);
  if (shortcut) {
    event.preventDefault();
    shortcut.click();
  } else if (event.key === "Enter" && isTextField(event.target) && event.target.matches("input") && !event.isComposing) {
    pressEnter(event.target);
  } else if (event.key === "Escape" && pageKind() === "operate") {
    if (event.target.id === "scan" && $("scan").value === "") send({ do: "back" });
    $("scan").value = "";
    focusField();
  } else if (isLetter && event.key !== " " && !isTextField(event.target)) {
    // Otherwise a scanner's Enter would press the button that has the focus.
    if ($("scan") ?? $("name")) focusField();
    else event.target.blur();
  }
  const field = document.activeElement;
  if (isLetter && (burst.field !== field || event.timeStamp - burst.at > BURST_PAUSE_MS)) burst = { field, keys: "", before: field.value };
  if (isLetter) Object.assign(burst, { keys: burst.keys + event.key, at: event.timeStamp });
  else if (event.key === "Enter" || event.key === "Backspace") burst = {};
});

document.addEventListener("input", (event) => {
  ++edits;
  isActive = true;
  if (!event.target.name) return;
  save();
  if (pageKind() === "operate") schedule(TYPING_DELAY_MS);
});

document.addEventListener("click", (event) => {
  isActive = true;
  const target = event.target.closest("button, input");
  if (!target) return;
  const data = target.dataset;
  if (target.id === "scan") target.inputMode = "text";
  if ("replace" in data) target.select();
  if (data.action) actions[data.action](target);
  if (!data.do || isOffline) return;
  // A command needs a page that shows the effect of every earlier input. This also stops a double tap.
  const isCommand = "command" in data;
  if (isCommand && (queue.length > 0 || Date.now() - changedAt < REACTION_MS)) return;
  if (queue.some((input) => input.command)) return;
  send({ do: data.do, name: data.name ?? "", command: isCommand ? target.textContent : "" });
  if (isCommand) $("message").textContent = `${target.textContent}: waiting for the reply…`;
  if (isCommand) $("message").className = "banner prompt";
  if (event.detail > 0) focusField();
});

document.addEventListener("change", async (event) => {
  if (event.target.id !== "file") return;
  const files = [...event.target.files];
  event.target.value = "";
  const layout = files.length === 2 ? files.find((file) => /\.(toml|layout)$/i.test(file.name)) : undefined;
  const tables = files.filter((file) => file !== layout);
  if (tables.length !== 1 || files.some((file) => file.size > MAX_FILE_BYTES)) {
    return alert("Choose one result file of at most 1 MiB, and optionally its layout (.toml or .layout). Larger files need the command line.");
  }
  const content = Array.from(new Uint8Array(await tables[0].arrayBuffer()), (byte) => byte.toString(16).padStart(2, "0")).join("");
  send({ do: "file", name: tables[0].name, content, layout: (await layout?.text()) ?? "" });
});

document.addEventListener("visibilitychange", exchange);
// A page from the browser's cache would show an old state.
addEventListener("pageshow", (event) => event.persisted && location.reload());

document.addEventListener("DOMContentLoaded", () => {
  const saved = JSON.parse(sessionStorage[storageKey()] ?? "null");
  const isReturn = performance.getEntriesByType("navigation")[0]?.type !== "navigate";
  if (pageKind() === "login") listRecentUsers();
  else if (saved && (isReturn || location.pathname.endsWith("/operate"))) {
    savedFields = saved.fields;
    // An input from before the reload must not start a command now.
    queue = [...saved.inputs.map((input) => ({ ...input, wasSent: true })), { do: "restore", at: Date.now() }];
  }
  focusField($(document.body.dataset.focus) ?? document.querySelector("#form :is(input:not([type=checkbox]), textarea)"));
  if (queue.length > 0) exchange();
  else schedule(POLL_INTERVAL_MS);
  save();
});
