// Failures, fencings and settings, for the panel and the views.

import {box, cluster, errorNotice, fill, firstOf, request, stableName, table, timeText, withMembers} from './common.js';

/** Returns the fail counts of a resource and its members, on one node or on all. */
export function failuresOf(resource, nodeName) {
  const names = new Set(withMembers(resource).flatMap((each) => [each.name, stableName(each)]));
  return cluster.status.failures.filter((each) => names.has(each.resource) && each.node === (nodeName ?? each.node));
}

export function failureTable(failures) {
  return table(['Resource', 'Fail count', 'Last failure'], failures.map(({resource, node, count, last}) => {
    const failed = cluster.status.failedOperations.findLast((each) => each.resource === resource && each.node === node);
    return [`${resource} on ${node}`, count,
      [last && timeText(last), failed?.operation, failed?.exitReason].filter((part) => part).join(', ')];
  }));
}

/** Returns the states of the health checks of a resource and its members. */
export function checksOf(resource) {
  const names = new Set(withMembers(resource).flatMap((each) => [each.name, stableName(each)]));
  return (cluster.status.checks ?? []).filter((each) => names.has(each.resource));
}

export function checkTable(checks) {
  return table(['Health check', 'State', 'Value'], checks.map(({resource, check, node, state, value, reason}) => [
    `${check} of ${resource} on ${node}`,
    box('span', ['failing', 'failed'].includes(state) ? 'failed' : '', reason ? `${state}: ${reason}` : state),
    value ?? '']));
}

/** Returns the fencings of some nodes: pending ones, and then the newest. */
export function fencingsOf(matches) {
  const timeOf = ({at}) => (at === undefined ? Number.MAX_VALUE : Date.parse(at));
  return cluster.status.fencing.filter(({target}) => matches(target)).sort((one, other) => timeOf(other) - timeOf(one));
}

export function fencingTable(key, matches, redraw) {
  const [rows, ...buttons] = firstOf(`fencing ${key}`, fencingsOf(matches), 3, ({at, target, action, state, askedBy, device, detail}) => [
    at && timeText(at), `${target} (${action})${askedBy ? `, requested by ${askedBy}` : ''}`,
    box('span', state === 'failed' ? 'failed' : '', [state, device, detail].filter((part) => part).join(', '))], redraw);
  return [table(['Time', 'Node', 'Result'], rows), ...buttons];
}

/** Shows the settings of a node or outermost resource. Sections that the user has opened stay open. */
export async function loadSettings(target, kind, subject) {
  try {
    const sections = await request(kind, {subject});
    if (target.dataset.shown !== JSON.stringify(sections)) {
      target.dataset.shown = JSON.stringify(sections);
      fill(target, Object.entries(sections).map(([title, text], index) => element('details', target.children[index]?.open ? {open: ''} : {},
        element('summary', {'data-key': title}, title), box('pre', '', text || 'None'))));
    }
  } catch (error) {
    delete target.dataset.shown;
    fill(target, errorNotice(error));
  }
}
