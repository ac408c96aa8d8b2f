// The table with a row for each service.

import {box, button, byId, cluster, element, fill, firstOf, matcher, prose, timeText, withMembers} from './common.js';

/**
 * @import {Badge, Inspect, Resource} from './common.js'
 * @typedef {{id: string, state: Badge, place: string, changed?: string, failover: Badge}} Row
 */

/** So many rows leave room for the worst problem on a laptop's screen. */
const MAX_ROWS = 12;

const HEADERS = ['Service', 'State', 'Node', 'Last change', 'Can fail over'];
const URGENCY = ['error', 'warning', 'ok', 'neutral'];
const UNITS = [{seconds: 86400, unit: 'd'}, {seconds: 3600, unit: 'h'}, {seconds: 60, unit: 'min'}];

/**
 * Returns how long ago a time was, by the cluster's clock, in the largest unit.
 * @param {string} time
 */
function ageText(time) {
  const age = Math.max(0, Date.now() + cluster.clockLead - Date.parse(time)) / 1000;
  const {seconds, unit} = UNITS.find((each) => age >= each.seconds) ?? {seconds: 1, unit: 's'};
  return `${Math.floor(age / seconds)} ${unit} ago`;
}

/** Changes only the texts, so that a click on a row is not lost. */
export function updateAges() {
  for (const time of byId('services').querySelectorAll('time')) {
    const text = ageText(time.dateTime);
    if (time.textContent !== text) {
      time.textContent = text;
    }
  }
}

/** @type {(row: Row, inspect: Inspect) => HTMLElement} */
function showRow({id, state, place, changed, failover}, inspect) {
  const name = button('', `service ${id}`, (from) => inspect('resource', id, from), id);
  const row = box('tr', '',
    element('th', {scope: 'row', title: id}, name),
    box('td', 'service-state', box('span', `badge ${state.tone}`, state.text)),
    element('td', {class: 'place', title: place}, place || box('span', 'muted', 'none')),
    box('td', 'age muted', changed ? element('time', {datetime: changed, title: timeText(changed)}, ageText(changed)) : 'unknown'),
    element('td', {class: 'failover', title: failover.text, 'data-label': HEADERS[4]},
      box('span', `dot ${failover.tone}`), ...prose(failover.text)));
  row.addEventListener('click', (event) => event.target === name || name.click());
  return row;
}

/** @param {Inspect} inspect */
export function showServices(inspect) {
  const matches = matcher('filter');
  /** @type {Resource[]} */
  const resources = cluster.status.status.resources;
  const matching = new Set(resources
    .filter((root) => withMembers(root).some(({name, activeOn = {}}) => [name, ...Object.keys(activeOn)].some(matches)))
    .map(({id}) => id));
  /** @type {Row[]} */
  const all = cluster.overview.services;
  const wanted = all.filter(({id}) => matching.has(id));
  // If all rows fit, they keep their places.
  if (wanted.length > MAX_ROWS) {
    wanted.sort((one, other) => URGENCY.indexOf(one.state.tone) - URGENCY.indexOf(other.state.tone));
  }
  const [rows, ...buttons] = firstOf('services', wanted, MAX_ROWS, (row) => showRow(row, inspect), () => showServices(inspect));
  fill(byId('services'), rows.length === 0
    ? box('p', 'muted', all.length === 0 ? 'No service is configured.' : 'No service matches the filter.')
    : element('table', {'aria-labelledby': 'services-title'},
      box('thead', '', box('tr', '', HEADERS.map((text) => element('th', {scope: 'col'}, text)))),
      box('tbody', '', rows)),
  buttons);
}
