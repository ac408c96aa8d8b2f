// What if: the findings of `cluster verify`, and the table of `explore`. Both run only on request.

import {box, button, byId, cluster, command, count, errorNotice, fill, firstOf, matcher, notice, prose, request, timeText, waiting} from './common.js';

/** With more services, each row lists only those that are affected. */
const MAX_COLUMNS = 5;

let lastRun;
let isRunning = false;
let verification;
let exploration;

function showFindings() {
  const {findings, findingCount, mistakes, suppressed, notChecked} = verification;
  const show = ({id, subject, problem, consequence, remedy}) => notice('warning',
    box('p', '', subject && box('strong', 'severity', subject), prose(problem), consequence && [': ', ...prose(consequence)]),
    box('p', 'muted', remedy && [...prose(`${remedy[0].toUpperCase()}${remedy.slice(1)}`), ' '], id && `[${id}]`));
  const all = [...mistakes.map((problem) => ({problem})), ...findings];
  fill(byId('findings'),
    all.length === 0 && notice('ok', box('p', '', box('strong', 'severity', 'No findings'), 'All checks have passed.')),
    ...firstOf('findings', all, 3, show, showFindings),
    findingCount > findings.length && box('p', 'muted', `Only ${findings.length} of ${count(findingCount, 'finding')} are listed.`),
    folded('Suppressed', suppressed.map(({id, subject, reason}) => `[${id}] ${subject ?? ''}: ${reason}`)),
    folded('Not checked', notChecked));
}

function folded(title, lines) {
  return lines.length > 0 && box('details', 'muted', element('summary', {}, `${title} (${lines.length})`), list(lines.map(prose)));
}

function showEffect({service, effect, nodes, downtimeMs, reason, risk}, isNamed) {
  const words = effect === 'moves' ? `moves to ${joinNames(nodes)}` : effect.replace('-instance', ' an instance').replace('-', ' ');
  return box('div', `consequence ${effect}`, isNamed && `${service}: `, words,
    downtimeMs > 0 && `, down for ${duration(downtimeMs).replaceAll(' ', '\u00a0')}`,
    reason && box('small', '', prose(reason)), risk && box('small', '', 'Risk: ', prose(risk)));
}

/** Says if single faults were left out, and offers to simulate those of a node or of the filter. */
function showOmissions({limitReached, completedFaults, sequences}) {
  const isCutShort = limitReached && completedFaults === 0;
  const wanted = byId('fault-filter').value.trim();
  const choice = (text) => button('action', `simulate ${text}`, () => {
    byId('fault-filter').value = text;
    return isRunning || run(text);
  }, text);
  const choices = new Set([wanted, ...cluster.status.status.nodes.map(({name}) => name)].filter((text) => text));
  return (isCutShort || lastRun.onlyFaults !== '') && notice('warning',
    box('p', '', box('strong', 'severity', 'Incomplete'),
      lastRun.onlyFaults && `Only faults with "${lastRun.onlyFaults}" were chosen. `,
      isCutShort && `There was time for only ${count(sequences, 'fault')}. `,
      'This page says nothing about the others. Choose whose faults to simulate, or type a resource into the filter:'),
    box('div', 'buttons', ...firstOf('choices', [...choices], 32, choice, showFaults)));
}

function showFaults() {
  const {services, table, violations, assumptions, coverage} = exploration;
  const matches = matcher('fault-filter');
  const hasColumns = services.length <= MAX_COLUMNS;
  const isChange = ({effect}) => effect !== 'unaffected' && effect !== 'not-running';
  const isBad = ({effect}) => ['unsafe', 'stays-down', 'blocked', 'impaired', 'keeps-failing'].includes(effect);
  const cell = (label, ...content) => element('td', {'data-label': label}, ...content.flat(2).filter((part) => part));
  const affected = ({title, effects}) => effects.filter((effect) => isChange(effect) && (matches(title) || matches(effect.service)))
    .sort((one, other) => isBad(other) - isBad(one));
  const show = (row) => box('tr', '',
    element('th', {scope: 'row', title: row.faults.join('; ')}, row.title),
    hasColumns
      ? row.effects.map((effect) => cell(effect.service, showEffect(effect, false)))
      : cell('Affected', affected(row).length === 0
        ? box('span', 'muted', 'none')
        : firstOf(`fault ${row.title}`, affected(row), 3, (effect) => showEffect(effect, true), showFaults)),
    cell('Fenced', row.fenced.join(', ')),
    cell('Harmed', row.harmed.join(', ')));
  const [rows, ...more] = firstOf('faults', table.filter((row) => matches(row.title) || affected(row).length > 0), 40, show, showFaults);
  const headers = ['Fault', ...hasColumns ? services : ['Affected resources'], 'Fenced', 'Harmed'];
  fill(byId('faults'),
    showOmissions(coverage),
    violations.map(({faults, problems}) => notice('error',
      box('p', '', box('strong', 'severity', 'Unsafe'), faults.join(', then ') || 'without any fault'),
      list(problems.slice(0, 5).map(({text}) => prose(text))))),
    coverage.notCovered.length > 0 && notice('', coverage.notCovered.map((gap) => box('p', '', box('strong', 'severity', 'Not covered'), prose(gap))),
      coverage.limitReached && command('drover explore')),
    rows.length === 0
      ? box('p', 'muted', table.length === 0 ? 'No fault was simulated.' : 'No fault or affected resource has such a name.')
      : box('div', 'card faults', element('table', {},
        box('thead', '', box('tr', '', headers.map((text) => element('th', {scope: 'col'}, text)))), box('tbody', '', rows))),
    more,
    folded('Assumptions of the simulation', assumptions));
}

/** Runs the checks, and simulates the faults whose titles contain a text. */
async function run(onlyFaults = '') {
  isRunning = true;
  lastRun = {time: Date.now(), revision: cluster.revision, onlyFaults};
  exploration = undefined;
  updateWhatIf();
  fill(byId('findings'), waiting('Checking the configuration'));
  fill(byId('faults'), waiting('Simulating faults on this machine, for up to half a minute'));
  await Promise.all([
    request('verify').then((result) => {
      verification = result;
      showFindings();
    }).catch((error) => fill(byId('findings'), errorNotice(error))),
    request('explore', {filter: onlyFaults}).then((result) => {
      exploration = result;
      showFaults();
    }).catch((error) => fill(byId('faults'), errorNotice(error))),
  ]);
  isRunning = false;
  updateWhatIf();
}

export function updateWhatIf() {
  if (lastRun === undefined) {
    run(byId('fault-filter').value.trim());
    return;
  }
  byId('run-again').disabled = isRunning;
  fill(byId('what-if-state'), lastRun.revision === cluster.revision
    ? `For the state of ${timeText(lastRun.time)}`
    : box('span', 'badge warning', `The cluster has changed since ${timeText(lastRun.time)}`));
}

byId('run-again').addEventListener('click', () => run());
byId('fault-filter').addEventListener('input', () => exploration && showFaults());
