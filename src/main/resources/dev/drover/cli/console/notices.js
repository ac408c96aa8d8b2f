// The problems and the readiness for a failover. Each takes one line until it is opened.

import {box, button, byId, cluster, command, element, fill, firstOf, prose, stableName, table, withMembers} from './common.js';

/**
 * @import {Badge, Content, Inspect, Resource} from './common.js'
 * @typedef {{key: string, label: Badge, sentence: string, subject?: string, command?: string}} Notice
 * @typedef {{name: string, faults: {fault: string, node: string, result: string}[], takeover?: {sentence?: string}}} Service
 * @typedef {{state: keyof typeof READINESS_TONES, sentence: string, services: Service[]}} Readiness
 */

const MAX_NOTICES = 6;
const READINESS_TONES = {ready: 'ok', 'not-ready': 'warning', unknown: 'neutral'};

/** The keys of the open lines. Their elements are replaced with each status. */
const opened = new Set();

/** @type {(key: string, label: Badge, sentence: string, ...content: Content[]) => HTMLElement} */
function line(key, {tone, text}, sentence, ...content) {
  const summary = element('summary', {'data-key': `notice ${key}`}, box('strong', 'severity', text), box('span', '', prose(sentence)));
  const details = box('details', `line ${tone}`, summary, ...content);
  details.toggleAttribute('open', opened.has(key));
  // The event `toggle` may come only after the element was replaced.
  summary.addEventListener('click', () => (details.hasAttribute('open') ? opened.delete(key) : opened.add(key)));
  return details;
}

/**
 * Returns for each name whether it is that of a resource or of a node.
 * @param {{resources: Resource[], nodes: {name: string}[]}} status
 */
function findKinds({resources, nodes}) {
  const kinds = new Map();
  resources.flatMap(withMembers).forEach((each) => kinds.set(each.name, 'resource').set(stableName(each), 'resource'));
  nodes.forEach(({name}) => kinds.set(name, 'node'));
  return kinds;
}

/** @type {(readiness: Readiness, redraw: () => void) => HTMLElement} */
function showReadiness({state, sentence, services}, redraw) {
  const predictions = services.flatMap(({name, faults, takeover}) => [
    ...faults.map(({fault, node, result}) => [name, `${fault.replace('-', ' ')} on ${node}`, prose(result)]),
    ...(takeover?.sentence ? [[name, '', prose(takeover.sentence)]] : [])]);
  const [rows, ...buttons] = firstOf('predictions', predictions, 30, (row) => row, redraw);
  return line('readiness', {tone: READINESS_TONES[state], text: 'Readiness'}, sentence,
    rows.length > 0 && table(['Service', 'Fault', 'Result'], rows), buttons);
}

/** @param {Inspect} inspect */
export function showNotices(inspect) {
  const {status, readiness} = cluster.status;
  const kinds = findKinds(status);
  const redraw = () => showNotices(inspect);
  /** @param {Notice} notice */
  const show = ({key, label, sentence, subject, command: fix}) => line(key, label, sentence,
    fix && command(fix),
    subject && kinds.has(subject) && button('more', `why ${key}`, (from) => inspect(kinds.get(subject), subject, from), `Explain ${subject}`));
  fill(byId('problems'), firstOf('problems', cluster.overview.notices, MAX_NOTICES, show, redraw),
    readiness && showReadiness(readiness, redraw));
}
