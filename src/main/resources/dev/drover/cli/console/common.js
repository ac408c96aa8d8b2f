// What the views share. `element`, `list`, `duration` and `explain` come from explanation.js.

/** What the page knows. `revision` increases when nodes, resources or the configuration change. */
export const cluster = {status: undefined, revision: 0, isStale: false, canOperate: false};

export const byId = (id) => document.getElementById(id);
export const sleep = (milliseconds) => new Promise((resolve) => { setTimeout(resolve, milliseconds); });
export const count = (number, noun) => `${number.toLocaleString('en')} ${noun}${number === 1 ? '' : 's'}`;

const BUSY = 429;
const MAX_ATTEMPTS = 240;

/** Sends a request to the console, and waits while that is busy. An error has a text for people. */
export async function request(path, parameters = {}, options = {}) {
  for (let attempt = 1; ; attempt++) {
    // Some browsers hide the origin too if they send no referrer. This one has no path, and so no token.
    const response = await fetch(`api/${path}?${new URLSearchParams(parameters)}`, {referrerPolicy: 'origin', ...options})
      .catch(() => { throw new Error('the console does not answer\nhint: check that `drover console` is still running'); });
    if (response.ok) {
      return response.json();
    }
    if (response.status !== BUSY || attempt === MAX_ATTEMPTS) {
      throw new Error((await response.text()).trim());
    }
    await sleep(500);
  }
}

/** Returns a function like `request` that cancels its former request, whose result never arrives. */
export function latestOnly() {
  let former;
  return async (path, parameters, options) => {
    former?.abort();
    const own = new AbortController();
    former = own;
    const result = request(path, parameters, {...options, signal: own.signal});
    await result.catch(() => {});
    return own.signal.aborted ? new Promise(() => {}) : result;
  };
}

/** Replaces the content of an element. The focus stays on the element with the same key. */
export function fill(target, ...children) {
  const key = target.contains(document.activeElement) ? document.activeElement.dataset.key : undefined;
  target.replaceChildren(...children.flat(2).filter((child) => child));
  if (key !== undefined) {
    target.querySelector(`[data-key="${CSS.escape(key)}"]`)?.focus({preventScroll: true});
  }
}

/** Like `element`, but with a class, and with children that may be lists or false. */
export function box(name, className, ...children) {
  return element(name, {class: className}, ...children.flat(2).filter((child) => child));
}

export function button(className, key, onClick, ...children) {
  const created = element('button', {type: 'button', class: className, 'data-key': key}, ...children);
  created.addEventListener('click', () => onClick(created));
  return created;
}

/** Shows what a text has in backticks as code. */
export function prose(text) {
  return text.split(/`([^`]+)`/).map((part, index) => (index % 2 ? element('code', {}, part) : part));
}

/** Shows the JSON of `drover why`. */
export function showWhy(explanation, nodeName) {
  const parts = [explanation.detail ?? [], explanation.parts ?? []].flat();
  const shown = box('div', '', explain({...explanation, detail: undefined, parts: []}, nodeName));
  if (parts.length > 0) {
    shown.append(box('details', '', box('summary', '', 'More reasons'), list(parts)));
  }
  for (const parent of shown.querySelectorAll('p, li, span, td')) {
    [...parent.childNodes].filter((child) => child instanceof Text).forEach((text) => text.replaceWith(...prose(text.data)));
  }
  return shown;
}

export function table(headers, rows) {
  return rows.length === 0 ? box('p', 'muted', 'None') : box('table', 'listing',
    box('thead', '', box('tr', '', headers.map((text) => element('th', {scope: 'col'}, text)))),
    box('tbody', '', rows.map((cells) => box('tr', '', cells.map((cell) => box('td', '', cell))))));
}

export function notice(severity, ...content) {
  return box('div', `notice ${severity}`, ...content);
}

export function errorNotice(error) {
  return notice('error', error.message.split('\n').map((line) => box('p', '', prose(line))));
}

export function waiting(text) {
  return box('p', 'waiting muted', text);
}

export function command(text) {
  const copy = async (clicked) => {
    clicked.textContent = await navigator.clipboard.writeText(text).then(() => 'Copied', () => 'Not allowed');
    await sleep(2000);
    clicked.textContent = 'Copy';
  };
  return box('div', 'command', element('code', {}, text), button('copy', `copy ${text}`, copy, 'Copy'));
}

/** Returns a time in the browser's time zone, with the date unless that is today. */
export function timeText(time) {
  const date = new Date(time);
  const clock = date.toLocaleTimeString('en-GB');
  return date.toDateString() === new Date().toDateString()
    ? clock
    : `${date.toLocaleDateString('en-GB', {day: 'numeric', month: 'short'})} ${clock}`;
}

const PAGE = 100;
const limits = new Map();

/** Shows the first items of a list, and a button for more. The page remembers that by a key. */
export function firstOf(key, items, first, show, redraw) {
  const limit = limits.get(key) ?? first;
  const rest = items.length - limit;
  const setLimit = (value) => () => {
    limits.set(key, value);
    redraw();
  };
  return [
    items.slice(0, limit).map(show),
    rest > 0 && button('more', `more ${key}`, setLimit(limit + PAGE),
      rest > PAGE ? `Show ${PAGE} of ${rest} more` : `Show ${rest} more`),
    rest <= 0 && limit > first && items.length > first && button('more', `more ${key}`, setLimit(first), 'Show fewer'),
  ];
}

/** Returns the text of a search field if that is the name of a node or resource. */
export function nameIn(id) {
  const text = byId(id).value.trim();
  const {nodes = [], resources = []} = cluster.status?.status ?? {};
  return [...nodes, ...resources.flatMap(withMembers)].some((each) => stableName(each) === text) ? text : undefined;
}

/** Returns a test for texts that contain that of a search field. A name must be a whole word: `app` is not `flappy`. */
export function matcher(id) {
  const wanted = byId(id).value.trim().toLowerCase();
  const name = nameIn(id)?.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const word = name && new RegExp(`(?<!\\w[.-]?)${name}(?![.-]?\\w)`);
  return (text) => (word ? word.test(text) : text.toLowerCase().includes(wanted));
}

/** Returns the name without the number of an instance, unless the clone is unique. Such numbers change with each decision. */
export const stableName = ({name, flags = []}) => (flags.includes('unique') ? name : name.replace(/:\d+$/, ''));

export function withMembers(resource) {
  return [resource, ...(resource.members ?? []).flatMap(withMembers)];
}
