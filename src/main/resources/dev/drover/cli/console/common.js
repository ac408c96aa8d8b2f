// What the views share.

/**
 * @typedef {Node | string | false | undefined | Content[]} Content what an element can show; it omits what is false
 * @typedef {{tone: string, text: string}} Badge
 * @typedef {{id: string, name: string, flags?: string[], activeOn?: Record<string, string>, members?: Resource[]}} Resource
 * @typedef {(kind: string, name: string, opener: HTMLElement) => void} Inspect opens the panel about a resource or node
 */

/**
 * The functions of explanation.js, which is no module.
 * @type {{
 *   element: (name: string, properties: Record<string, string>, ...children: Content[]) => HTMLElement,
 *   list: (items: Content[]) => HTMLElement,
 *   explain: (explanation: object, nodeName?: string) => Content[],
 * }}
 */
export const {element, list, explain} = /** @type {any} */ (globalThis);

/** What the page knows. */
export const cluster = {
  /** @type {any} The JSON of `drover status`; undefined until the first one has arrived. */
  status: undefined,
  /** @type {any} The rows and notices that the console has made of the status. */
  overview: undefined,
  /** Increases when nodes, resources or the configuration change. */
  revision: 0,
  isStale: false,
  canOperate: false,
  /** What commands need to find the cluster; may be empty. */
  siteOption: '',
  /** How many milliseconds the cluster's clock is ahead of the browser's. */
  clockLead: 0,
};

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {number} milliseconds */
export const sleep = (milliseconds) => new Promise((resolve) => { setTimeout(resolve, milliseconds); });

/** @type {(number: number, noun: string) => string} */
export const count = (number, noun) => `${number.toLocaleString('en')} ${noun}${number === 1 ? '' : 's'}`;

const BUSY = 429;
const MAX_ATTEMPTS = 240;
const NO_ANSWER = 'the console does not answer\nhint: check that `drover console` is still running';
const NO_CONFIRMATION = 'the change may have been made, but the console does not answer\nhint: look for the change in `drover events`';

/**
 * Sends a request to the console, and waits while that is busy. An error has a text for people.
 * @param {string} path
 * @param {Record<string, any>} parameters
 * @param {RequestInit} options
 */
export async function request(path, parameters = {}, options = {}) {
  for (let attempt = 1; ; attempt++) {
    // Some browsers hide the origin too if they send no referrer. This one has no path, and so no token.
    const response = await fetch(`api/${path}?${new URLSearchParams(parameters)}`, {referrerPolicy: 'origin', ...options})
      .catch(() => { throw new Error(path === 'confirm' ? NO_CONFIRMATION : NO_ANSWER); });
    if (response.ok) {
      return response.json();
    }
    if (response.status !== BUSY || attempt === MAX_ATTEMPTS) {
      throw new Error((await response.text()).trim());
    }
    await sleep(500);
  }
}

/**
 * Returns a function like `request` that cancels its former request, whose result never arrives.
 * @returns {typeof request}
 */
export function latestOnly() {
  /** @type {AbortController | undefined} */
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

/** @type {(content: Content) => (Node | string)[]} */
const flatten = (content) => (Array.isArray(content) ? content.flatMap(flatten) : content ? [content] : []);

const LONGEST_PRESS_MS = 10_000;

/**
 * The element under the pressed mouse button or finger. A browser drops the click if it is replaced before the release.
 * @type {{element: Node, limit: ReturnType<typeof setTimeout>} | undefined}
 */
let press;

/** @type {Map<HTMLElement, Content[]>} */
const postponedContents = new Map();

function endPress() {
  clearTimeout(press?.limit);
  press = undefined;
  // The click comes first.
  setTimeout(() => [...postponedContents].forEach(([target, children]) => fill(target, ...children)));
}

addEventListener('pointerdown', ({button: pressedButton, target}) => {
  if (pressedButton === 0 && target instanceof Node) {
    clearTimeout(press?.limit);
    press = {element: target, limit: setTimeout(endPress, LONGEST_PRESS_MS)};
  }
});
addEventListener('pointerup', endPress);
addEventListener('pointercancel', endPress);

/**
 * Replaces the content of an element, but not in the middle of a click on it. The focus stays on the element with the same key.
 * @type {(target: HTMLElement, ...children: Content[]) => void}
 */
export function fill(target, ...children) {
  if (press !== undefined && target.contains(press.element)) {
    postponedContents.set(target, children);
    return;
  }
  postponedContents.delete(target);
  const key = target.contains(document.activeElement) && document.activeElement?.getAttribute('data-key');
  target.replaceChildren(...flatten(children));
  const focused = key && target.querySelector(`[data-key="${CSS.escape(key)}"]`);
  if (focused instanceof HTMLElement) {
    focused.focus({preventScroll: true});
  }
}

/**
 * Like `element`, but with a class, and with children that may be lists or false.
 * @type {(name: string, className: string, ...children: Content[]) => HTMLElement}
 */
export function box(name, className, ...children) {
  return element(name, {class: className}, ...flatten(children));
}

/** @type {(className: string, key: string, onClick: (clicked: HTMLElement) => void, ...children: Content[]) => HTMLElement} */
export function button(className, key, onClick, ...children) {
  const created = element('button', {type: 'button', class: className, 'data-key': key}, ...children);
  created.addEventListener('click', () => onClick(created));
  return created;
}

/**
 * Shows what a text has in backticks as code.
 * @param {string} text
 */
export function prose(text) {
  return text.split(/`([^`]+)`/).map((part, index) => (index % 2 ? element('code', {}, part) : part));
}

/** One command of a line for a shell. Quoted text may contain `&&`. */
const SINGLE_COMMAND = /(?:'[^']*'|\\.|(?! && )[^'\\])+(?: && )?/g;

/**
 * Lets each `drover` in a line find this cluster. One that runs through `ssh` finds it anyway, and `drover rules` needs none.
 * @param {string} line
 */
export function withSite(line) {
  return line.replace(SINGLE_COMMAND, (single) => (cluster.siteOption && /^drover (?!rules )/.test(single)
    ? single.replace(/( && )?$/, (separator) => ` ${cluster.siteOption}${separator}`)
    : single));
}

/**
 * Shows the JSON of `drover why`.
 * @type {(answer: object, nodeName?: string) => HTMLElement}
 */
export function showWhy(answer, nodeName) {
  const explanation = JSON.parse(JSON.stringify(answer), (key, value) => (key === 'command' ? withSite(value) : value));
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

/** @type {(headers: string[], rows: Content[][]) => HTMLElement} */
export function table(headers, rows) {
  return rows.length === 0 ? box('p', 'muted', 'None') : box('table', 'listing',
    box('thead', '', box('tr', '', headers.map((text) => element('th', {scope: 'col'}, text)))),
    box('tbody', '', rows.map((cells) => box('tr', '', cells.map((cell) => box('td', '', cell))))));
}

/** @type {(severity: string, ...content: Content[]) => HTMLElement} */
export function notice(severity, ...content) {
  return box('div', `notice ${severity}`, ...content);
}

/** @param {Error} error */
export function errorNotice(error) {
  return notice('error', error.message.split('\n').map((line) => box('p', '', prose(line))));
}

/** @param {string} text */
export function waiting(text) {
  return box('p', 'waiting muted', text);
}

/** @param {string} line */
export function command(line) {
  const text = withSite(line);
  /** @param {HTMLElement} clicked */
  const copy = async (clicked) => {
    clicked.textContent = await navigator.clipboard.writeText(text).then(() => 'Copied', () => 'Not allowed');
    await sleep(2000);
    clicked.textContent = 'Copy';
  };
  return box('div', 'command', element('code', {}, text), button('copy', `copy ${text}`, copy, 'Copy'));
}

/**
 * Returns a time in UTC, as the cluster's sentences have it, with the date unless that is today.
 * @param {string | number} time
 */
export function timeText(time) {
  const [day, clock] = new Date(time).toISOString().slice(0, 19).split('T');
  return new Date().toISOString().startsWith(day) ? `${clock}Z` : `${day} ${clock}Z`;
}

const PAGE = 100;
const limits = new Map();

/**
 * Shows the first items of a list, and a button for more. The page remembers that by a key.
 * @type {<Item, Shown>(key: string, items: Item[], first: number, show: (item: Item) => Shown, redraw: () => void) => [Shown[], Content, Content]}
 */
export function firstOf(key, items, first, show, redraw) {
  const limit = limits.get(key) ?? first;
  const rest = items.length - limit;
  /** @param {number} value */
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

/** @param {string} id */
const textIn = (id) => /** @type {HTMLInputElement} */ (byId(id)).value.trim();

/**
 * Returns the text of a search field if that is the name of a node or resource.
 * @param {string} id
 */
export function nameIn(id) {
  const text = textIn(id);
  const {nodes = [], resources = []} = cluster.status?.status ?? {};
  return [...nodes, ...resources.flatMap(withMembers)].some((each) => stableName(each) === text) ? text : undefined;
}

/**
 * Returns a test for texts that contain that of a search field. A name must be a whole word: `app` is not `flappy`.
 * @type {(id: string) => (text: string) => boolean}
 */
export function matcher(id) {
  const wanted = textIn(id).toLowerCase();
  const name = nameIn(id)?.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const word = name && new RegExp(`(?<!\\w[.-]?)${name}(?![.-]?\\w)`);
  return (text) => (word ? word.test(text) : text.toLowerCase().includes(wanted));
}

/**
 * Returns the name without the number of an instance, unless the clone is unique. Such numbers change with each decision.
 * @param {{name: string, flags?: string[]}} resource
 */
export const stableName = ({name, flags = []}) => (flags.includes('unique') ? name : name.replace(/:\d+$/, ''));

/** @type {(resource: Resource) => Resource[]} */
export function withMembers(resource) {
  return [resource, ...(resource.members ?? []).flatMap(withMembers)];
}
