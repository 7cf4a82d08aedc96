// A film gauge built on the npm package secs4js. Process jobs start automatically and report their end only by S16F7. It supports
// neither carriers nor remote commands. Recipes are text, IDs are U2, and finished jobs can still be queried.
//   node film_gauge.mjs --port PORT --book FILE --wafer-s SECONDS
import { appendFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { A, B, BOOLEAN, Clock, F4, Gem, HsmsPassiveCommunicator, L, U1, U2, U4 } from "secs4js";

const { values: options } = parseArgs({ options: { port: { type: "string" }, book: { type: "string" }, "wafer-s": { type: "string", default: "0.05" } } });
const SLOTS = 25;
const DRIFT = { id: 33, text: "LAMP AGES" };
const variables = new Map([
  [11, { name: "GaugeState", unit: "", read: () => U1(jobs.size && [...jobs.values()].some((job) => job.state === 3) ? 2 : 1) }],
  [31, { name: "LampPower", unit: "W", read: () => F4(48.5) }],
  [32, { name: "StageTemperature", unit: "degC", read: () => F4(22) }],
  [40, { name: "Thickness", unit: "nm", read: () => F4(thickness) }],
  [41, { name: "MeasuredJob", unit: "", read: () => A(measured) }],
  [42, { name: "MeasuredSlot", unit: "", read: () => U1(measuredSlot) }],
]);
const events = new Map([[300, "WaferMeasured"], [301, "JobMeasured"]]);
const recipes = new Map([["THK_49", "POINTS 49\nMODEL SIO2\n"]]);
const jobs = new Map();
const reports = new Map();
const links = new Map();
const enabled = new Set();
const traces = new Map();
let [thickness, measured, measuredSlot, alarmsWanted, lampAges] = [0, "", 0, false, false];

const equipment = new HsmsPassiveCommunicator({ ip: "127.0.0.1", port: Number(options.port), deviceId: 7, isEquip: true });
const gem = new Gem(equipment);
const byte = (value) => B(Buffer.from([value]));
const pause = (seconds) => new Promise((done) => setTimeout(done, 1000 * seconds));
/// Unwraps the package's items into plain numbers, strings and arrays.
const plain = (item) => {
  const value = item?.value;
  if (value === undefined || typeof value === "string") return value;
  const several = [...(value[Symbol.iterator] ? value : [value])].map((one) => (one?.toSml ? plain(one) : typeof one === "bigint" ? Number(one) : one));
  return item.toSml().startsWith("<L") || several.length !== 1 ? several : several[0];
};
const say = (stream, func, body) => equipment.send(stream, func, true, body).catch(() => {});
const happens = (event) => {
  const filled = (links.get(event) ?? []).map((report) => L(U2(report), L(...reports.get(report).map((one) => variables.get(one).read()))));
  if (enabled.has(event)) say(6, 11, L(U4(0), U2(event), L(...filled)));
};
const lampAlarm = () => L(byte(lampAges ? 0x86 : 0x06), U2(DRIFT.id), A(DRIFT.text));
const alarm = (stands) => {
  lampAges = stands;
  if (alarmsWanted) say(5, 1, lampAlarm());
};

async function measure(name, job) {
  job.state = 3;
  alarm(true);
  for (const material of job.materials) {
    for (let slot = 1; slot <= SLOTS; slot++) {
      await pause(Number(options["wafer-s"]));
      appendFileSync(options.book, `${JSON.stringify({ carrier: material, slot, recipe: job.recipe, job: name, result: "good" })}\n`);
      [thickness, measured, measuredSlot] = [100 + slot / 10, name, slot];
      happens(300);
    }
  }
  alarm(false);
  job.state = 4;
  happens(301);
  say(16, 7, L(Clock.now().toA16(), A(name), U1(4), L(BOOLEAN(true), L())));
}

function create([, name, , materials, [, recipe, parameters]]) {
  const fault = jobs.has(name) ? "the job exists" : !recipes.has(recipe) ? "no such recipe" : parameters.length ? "recipes have no parameters" : "";
  if (!fault) {
    jobs.set(name, { state: 0, recipe, materials: materials.map((one) => (Array.isArray(one) ? one[0] : one)) });
    measure(name, jobs.get(name));
  }
  return L(A(name), L(BOOLEAN(!fault), fault ? L(L(U1(3), A(fault))) : L()));
}

function look([, kind, names]) {
  const found = kind === "ProcessJob" ? names.filter((name) => jobs.has(name)) : [];
  if (found.length < names.length || !names.length) return L(L(), L(U1(1), L(L(U1(3), A("no such object")))));
  return L(L(...found.map((name) => L(A(name), L(L(A("PRJobState"), U1(jobs.get(name).state)))))), L(U1(0), L()));
}

function trace([number, period, samples, , wanted]) {
  clearInterval(traces.get(number));
  if (wanted.some((one) => !variables.has(one))) return byte(4);
  const every = 1000 * (Number(period.slice(0, 2)) * 3600 + Number(period.slice(2, 4)) * 60 + Number(period.slice(4, 6)));
  if (every < 1000) return byte(3);
  let sample = 0;
  const next = () => (++sample > samples ? clearInterval(traces.get(number))
    : say(6, 1, L(U2(number), U4(sample), Clock.now().toA16(), L(...wanted.map((one) => variables.get(one).read())))));
  traces.set(number, setInterval(next, every));
  return byte(0);
}

const answers = {
  S1F1: () => L(A("GAUGE-49"), A("3.0")),
  S1F3: (wanted) => L(...(wanted.length ? wanted : [...variables.keys()]).map((one) => variables.get(one)?.read() ?? L())),
  S1F11: (wanted) => L(...(wanted.length ? wanted : [...variables.keys()]).map((one) => L(U2(one), A(variables.get(one)?.name ?? ""), A(variables.get(one)?.unit ?? "")))),
  S1F13: () => L(byte(0), L(A("GAUGE-49"), A("3.0"))),
  S1F17: () => byte(2),
  S1F23: () => L(...[...events].map(([event, name]) => L(U2(event), A(name), L()))),
  S2F23: trace,
  S2F33: ([, wanted]) => {
    if (!wanted.length) [reports, links].forEach((all) => all.clear());
    wanted.forEach(([report, of]) => reports.set(report, of));
    return byte(0);
  },
  S2F35: ([, wanted]) => {
    wanted.forEach(([event, of]) => links.set(event, of));
    return byte(0);
  },
  S2F37: ([on, wanted]) => {
    (wanted.length ? wanted : [...events.keys()]).forEach((event) => (on ? enabled.add(event) : enabled.delete(event)));
    return byte(0);
  },
  S5F3: ([on]) => {
    alarmsWanted = on >= 0x80;
    return byte(0);
  },
  S5F5: () => L(lampAlarm()),
  S7F5: (name) => (recipes.has(name) ? L(A(name), A(recipes.get(name))) : L()),
  S7F19: () => L(...[...recipes.keys()].map((name) => A(name))),
  S14F1: look,
  S16F11: create,
};

equipment.on("message", async (message) => {
  const answer = answers[`S${message.stream}F${message.func}`];
  if (message.func % 2 === 0) return;
  if (answer) await equipment.reply(message, message.stream, message.func + 1, answer(plain(message.body)));
  else await gem.s9f5(message);
});
equipment.on("error", (fault) => console.error(String(fault)));
equipment.on("disconnected", () => traces.forEach((one) => clearInterval(one)));
await equipment.open();
console.log(`listens on port ${options.port}`);
