'use strict';

// The timeline. It follows explanation.js.

let data;
let hasTimes;
let scale;

/** For the history of a running cluster: `timeText(time)`, and `explain(period, subject, node)`. */
let live;

/** Formats milliseconds since the start as the terminal does. */
function clockTime(milliseconds) {
  const seconds = Math.floor(milliseconds / 1000);
  const pad = (count) => String(count % 60).padStart(2, '0');
  return `${Math.floor(seconds / 3600)}:${pad(Math.floor(seconds / 60))}:${pad(seconds)}`;
}

function timeRange(from, to) {
  return from === to ? `at ${clockTime(from)}` : `from ${clockTime(from)} to ${clockTime(to)}`;
}

function periodName(index) {
  const title = data.periods[index].title;
  if (live) {
    return `${live.timeText(data.periods[index].from)} ${title}`;
  }
  return hasTimes ? `Step ${index + 1}: ${title}` : title;
}

// The scale: a second has the same length everywhere, but long waits are shorter.

const SECOND = 26;
const LONGEST_EVEN_WAIT = 3;
const PERIOD_MIN = 150;
const PERIOD_END = 50;

function waitLength(milliseconds) {
  const seconds = milliseconds / 1000;
  return SECOND * (seconds <= LONGEST_EVEN_WAIT
    ? seconds
    : LONGEST_EVEN_WAIT + Math.log2(seconds / LONGEST_EVEN_WAIT));
}

/** Finds the position of each time at which something changes, by period. */
function createScale() {
  const times = data.periods.map((period) => new Set([period.from, period.to]));
  const add = (item) => times[item.period].add(item.from).add(item.to ?? item.from);
  data.nodes.forEach((node) => {
    node.states.forEach(add);
    node.services.forEach((service) => service.roles.forEach(add));
  });
  data.occurrences.forEach(add);
  let length = 0;
  const periods = times.map((unordered) => {
    const start = length;
    const positions = new Map();
    let previous;
    for (const time of [...unordered].sort((one, other) => one - other)) {
      length += previous === undefined ? 0 : waitLength(time - previous);
      positions.set(time, length);
      previous = time;
    }
    length = Math.max(length + PERIOD_END, start + PERIOD_MIN);
    return {start, end: length, positions};
  });
  return {length, periods};
}

function place(target, from, to) {
  target.style.left = `${100 * from / scale.length}%`;
  if (to !== undefined) {
    target.style.width = `${100 * (to - from) / scale.length}%`;
  }
  return target;
}

function startOf(item) {
  return scale.periods[item.period].positions.get(item.from);
}

function endOf(item) {
  const period = scale.periods[item.period];
  return item.to === undefined ? period.end : period.positions.get(item.to);
}

// Whatever can be selected: by its id, which is also the fragment of the address, and by row.

const targets = new Map();
const rows = [];

/** Makes a cell or mark of the chart selectable. */
function addTarget(cell, row, id, label, from, showAnswer) {
  cell.setAttribute('role', 'gridcell');
  cell.setAttribute('aria-label', label);
  cell.setAttribute('aria-selected', 'false');
  cell.tabIndex = -1;
  cell.title = label;
  const target = {cell, id, from, row: rows.length, showAnswer};
  cell.addEventListener('click', () => select(target));
  cell.addEventListener('keydown', (event) => moveFocus(event, target));
  cell.addEventListener('focus', () => makeTabStop(cell));
  targets.set(id, target);
  row.push(target);
  return cell;
}

function makeTabStop(cell) {
  document.querySelectorAll('#chart [tabindex="0"]').forEach((other) => { other.tabIndex = -1; });
  cell.tabIndex = 0;
}

function moveFocus(event, target) {
  if (event.altKey || event.ctrlKey || event.metaKey) {
    return;
  }
  const row = rows[target.row];
  const at = row.indexOf(target);
  const nearest = (other) => other?.reduce((best, each) => (
    each.from <= target.from + 1 && each.from >= best.from ? each : best));
  const next = {
    ArrowLeft: () => row[at - 1],
    ArrowRight: () => row[at + 1],
    ArrowUp: () => nearest(rows[target.row - 1]),
    ArrowDown: () => nearest(rows[target.row + 1]),
    Home: () => row[0],
    End: () => row.at(-1),
  }[event.key];
  if (next) {
    event.preventDefault();
    next()?.cell.focus();
  } else if (event.key === 'Enter' || event.key === ' ') {
    event.preventDefault();
    select(target);
  }
}

function select(target) {
  document.querySelectorAll('[aria-selected="true"]').forEach((other) => {
    other.setAttribute('aria-selected', 'false');
  });
  document.querySelector('#events [aria-current]')?.removeAttribute('aria-current');
  target.cell?.setAttribute('aria-selected', 'true');
  target.button?.setAttribute('aria-current', 'true');
  const answer = document.getElementById('answer');
  answer.replaceChildren(...target.showAnswer().filter((part) => part));
  if (!live) {
    history.replaceState(null, '', `#${encodeURIComponent(target.id)}`);
  }
  target.cell?.scrollIntoView({block: 'nearest', inline: 'nearest'});
  answer.scrollIntoView({block: 'nearest'});
}

// Answers: the same explanations as those of `drover why`.

/** Returns a value by a name that users chose, such as `constructor`. */
function lookUp(object, name) {
  return object && Object.hasOwn(object, name) ? object[name] : undefined;
}

function shellWord(word) {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/** Names the command that explains the end of a step, or the cluster in a file. */
function whyCommand(subject, period, isComplete) {
  const step = hasTimes ? ['--at', String(period + 1)] : [];
  const purpose = isComplete ? 'In a terminal: ' : 'For the full reason, run: ';
  return element('p', {class: 'muted'}, purpose, element('code', {},
    ['drover', 'why', subject, ...data.whyArguments, ...step].map(shellWord).join(' ')));
}

/** Explains a resource or node as it is at the end of a period, as each partition sees it. */
function explainAtEnd(period, name, nodeName) {
  if (live) {
    return [live.explain(period, name, nodeName)];
  }
  const views = data.periods[period].views;
  const subjectOf = (view) => lookUp(lookUp(view.instances, nodeName), name) ?? name;
  const indexOf = (view) => lookUp(view.why, subjectOf(view));
  const reasonOf = (view) => data.explanations?.[indexOf(view)];
  const isComplete = views.every((view) => indexOf(view) === undefined || reasonOf(view)?.brief === false);
  return [
    ...views.flatMap((view) => [
      views.length > 1 && element('h3', {}, `As ${joinNames(view.members)} see${view.members.length === 1 ? 's' : ''} it`),
      ...(reasonOf(view) === undefined
        ? [element('p', {}, indexOf(view) === undefined
          ? `The cluster does not know ${name} at this time.`
          : 'The reason is omitted, because the cluster is large.')]
        : explain(reasonOf(view), nodeName)),
    ]),
    views.length === 0 && element('p', {}, 'No member is left to decide.'),
    (hasTimes || !isComplete) && views.length > 0
      && whyCommand(subjectOf(views[0]), period, isComplete),
  ];
}

function describeSpan(span) {
  return [
    periodName(span.period),
    hasTimes && !live && (span.to === undefined ? `since ${clockTime(span.from)}` : timeRange(span.from, span.to)),
    span.cause && `after: ${span.cause}`,
  ].filter((part) => part).join(' · ');
}

/** Introduces an explanation that is not about the selected time. */
function endOfStep() {
  return !live && element('h3', {}, 'At the end of the step');
}

function answerSpan(title, span, subject, nodeName) {
  return [
    element('h2', {}, title),
    element('p', {class: 'muted'}, describeSpan(span)),
    span.to !== undefined && endOfStep(),
    ...explainAtEnd(span.period, subject, nodeName),
  ];
}

function answerOccurrence(occurrence) {
  const {node, resource, period, reason, why} = occurrence;
  const time = hasTimes && !live ? ` · ${timeRange(occurrence.from, occurrence.to)}` : '';
  return [
    element('h2', {}, occurrenceTitle(occurrence)),
    element('p', {class: 'muted'}, periodName(period) + time),
    why === undefined && reason && element('p', {}, `Reason: ${reason}`),
    ...(why !== undefined
      ? explain(data.explanations[why], node)
      : (resource ?? node) === undefined
        ? []
        : [hasTimes && endOfStep(), ...explainAtEnd(period, resource ?? node, node)]),
  ];
}

function occurrenceTitle({kind, node, text}) {
  return kind === 'event' || node === undefined ? text : `${node}: ${text}`;
}

function answerPeriod(index) {
  const {expectations, problems, notes} = data.periods[index];
  return [
    element('h2', {}, periodName(index)),
    ...problems.map((problem) => element('p', {class: 'failed'}, `✕ ${problem}`)),
    ...notes.map((note) => element('p', {}, note)),
    expectations.length > 0 && element('h3', {}, 'Expectations'),
    expectations.length > 0 && list(expectations.map(describeExpectation)),
  ];
}

const LONG_TEXT = 300;

function describeExpectation({text, instead}) {
  if (instead === undefined) {
    return `✓ ${text}`;
  }
  return instead.length < LONG_TEXT
    ? element('span', {class: 'failed'}, `✕ ${text}: ${instead}`)
    : element('details', {},
      element('summary', {class: 'failed'}, `✕ ${text}: ${instead.slice(0, LONG_TEXT / 3)}…`), instead);
}

// The chart

const MARK = 22;

function addRow(parent, className, name, title) {
  const track = element('div', {class: 'track', role: 'presentation'});
  if (className !== 'periods') {
    scale.periods.slice(1).forEach(({start}) => {
      track.append(place(element('div', {class: 'boundary'}), start));
    });
  }
  parent.append(element('div', {class: `row ${className}`, role: 'row'},
    element('div', {class: 'name', role: 'rowheader', title: title ?? name}, name), track));
  return track;
}

function addPeriods(chart) {
  const row = [];
  const track = addRow(chart, 'periods', '');
  data.periods.forEach((period, index) => {
    const {start, end} = scale.periods[index];
    const failed = period.problems.length
      + period.expectations.filter((expectation) => expectation.instead !== undefined).length;
    const cell = element('div', {class: `cell period${index === 0 ? ' first' : ''}`},
      failed > 0 ? element('span', {class: 'failed'}, '✕ ') : null, periodName(index));
    cell.style.width = `${100 * (end - start) / scale.length}%`;
    const label = failed > 0 ? `${periodName(index)}, ${failed} failed` : periodName(index);
    track.append(addTarget(cell, row, `step-${index + 1}`, label, start,
      () => answerPeriod(index)));
  });
  rows.push(row);
}

function addTimes(chart) {
  const track = addRow(chart, 'times', 'since the start');
  track.parentElement.setAttribute('aria-hidden', 'true'); // each cell says its time
  let free = 0;
  let last;
  scale.periods.forEach(({positions}) => positions.forEach((position, time) => {
    const text = clockTime(time);
    if (position >= free && text !== last) {
      track.append(place(element('div', {class: 'time'}, text), position));
      free = position + 12 + 7 * text.length;
      last = text;
    }
  }));
}

function occurrenceLabel(occurrence) {
  const time = hasTimes && !live ? `, ${timeRange(occurrence.from, occurrence.to)}` : '';
  return `${occurrenceTitle(occurrence)}, ${periodName(occurrence.period)}${time}`;
}

/** Adds marks, side by side where they happen at the same time. Returns how many each place has. */
function addMarks(track, row, occurrences) {
  const taken = new Map();
  occurrences.forEach((occurrence) => {
    const position = hasTimes
      ? startOf(occurrence)
      : scale.periods[occurrence.period].end - PERIOD_END;
    const before = taken.get(position) ?? 0;
    taken.set(position, before + 1);
    const mark = element('div', {class: `mark${occurrence.failed ? ' failed' : ''}`},
      occurrence.failed ? '✕' : occurrence.kind === 'fencing' ? '↯' : '!');
    place(mark, position);
    mark.style.marginLeft = `${2 + MARK * before}px`;
    track.append(addTarget(mark, row, occurrence.id, occurrenceLabel(occurrence), position + 0.1,
      () => answerOccurrence(occurrence)));
  });
  return taken;
}

/** Keeps the text of a cell next to the marks at its beginning. */
function leaveRoom(cell, marks) {
  cell.style.paddingLeft = `${4 + MARK * (marks ?? 0)}px`;
}

function stateClass(state) {
  const text = state.toLowerCase();
  return text === 'online' ? 'good' : text.startsWith('offline') ? 'down' : 'doubtful';
}

function isMarked(occurrence) {
  return occurrence.failed || ['event', 'fencing'].includes(occurrence.kind);
}

/** Finds the row of a node for an occurrence. An event without a node marks where the service ran. */
function findService(node, {resource, node: nodeName, period, from}) {
  const ranThen = (span) => span.state !== undefined && (span.period === period
    ? span.from <= from && (span.to ?? from) >= from
    : span.period === period - 1 && span.to === undefined && from === data.periods[period].from);
  return node.services.find((service) => [service.name, service.group].includes(resource)
    && (nodeName === undefined ? service.roles.some(ranThen) : nodeName === node.name));
}

function addNode(chart, node, colors) {
  const group = element('div', {class: 'node', role: 'rowgroup'});
  chart.append(group);
  const marked = data.occurrences.filter(isMarked).map((occurrence) => (
    {occurrence, service: findService(node, occurrence)}));
  const isBar = (occurrence) => occurrence.kind === 'fencing' && occurrence.to > occurrence.from;
  const ofNode = marked.filter(({occurrence, service}) => (
    service === undefined && occurrence.node === node.name)).map(({occurrence}) => occurrence);
  const row = [];
  const title = node.name === '' ? 'nowhere' : node.name;
  const track = addRow(group, 'states', title,
    node.name === '' ? 'Services that did not run on any node' : node.name);
  const taken = addMarks(track, row, ofNode.filter((occurrence) => !isBar(occurrence)));
  let lastState;
  node.states.filter((span) => span.state !== undefined).forEach((span) => {
    const from = startOf(span);
    const state = span.state.toLowerCase();
    const cell = element('div', {class: `cell ${stateClass(state)}`}, state === lastState ? '' : state);
    lastState = state;
    leaveRoom(cell, taken.get(from));
    track.append(place(addTarget(cell, row, `${node.name}/${span.period + 1}/${span.from}`,
      `${node.name} ${span.to === undefined ? 'is' : 'was'} ${state}, ${describeSpan(span)}`, from,
      () => answerSpan(`${node.name}: ${state}`, span, node.name)), from, endOf(span)));
  });
  ofNode.filter(isBar).forEach((fencing) => {
    const cell = element('div', {class: 'cell fencing'}, element('span', {}, fencing.failed ? 'fencing fails' : 'fencing'));
    leaveRoom(cell, taken.get(startOf(fencing)));
    track.append(place(addTarget(cell, row, fencing.id,
      occurrenceLabel(fencing), startOf(fencing) + 0.1,
      () => answerOccurrence(fencing)), startOf(fencing), endOf(fencing)));
  });
  finishRow(row);
  node.services.forEach((service) => addService(group, node, service, colors, marked
    .filter((mark) => mark.service === service).map(({occurrence}) => occurrence)));
}

function addService(group, node, service, colors, occurrences) {
  const row = [];
  const track = addRow(group, 'service', service.name,
    service.group === service.name ? service.name : `${service.name} in ${service.group}`);
  const taken = addMarks(track, row, occurrences);
  track.style.setProperty('--color', live ? 'var(--ok)' : colors.get(service.group) ?? 'var(--spare)');
  service.roles.forEach((span) => {
    const role = span.state?.toLowerCase();
    const where = node.name === '' ? '' : ` on ${node.name}`;
    const [runs, doesNotRun] = span.to === undefined ? ['runs', 'does not run'] : ['ran', 'did not run'];
    const title = role === undefined
      ? `${service.name} ${doesNotRun}${where}`
      : `${service.name} ${runs}${where}${role === 'started' ? '' : ` (${role})`}`;
    const cell = element('div', {class: `cell${role === undefined ? '' : ` runs ${role}`}`},
      role === undefined || role === 'started' ? '' : role);
    leaveRoom(cell, taken.get(startOf(span)));
    track.append(place(addTarget(cell, row,
      `${node.name}/${service.name}/${span.period + 1}/${span.from}`,
      `${title}, ${describeSpan(span)}`, startOf(span),
      () => answerSpan(title, span, service.name, node.name)), startOf(span), endOf(span)));
  });
  finishRow(row);
}

function finishRow(row) {
  if (row.length > 0) {
    row.sort((one, other) => one.from - other.from);
    rows.push(row);
  }
}

function addChart() {
  const chart = document.getElementById('chart');
  const services = data.nodes.flatMap((node) => node.services);
  const longest = Math.max(...services.map((service) => service.name.length + 3),
    ...data.nodes.map((node) => node.name.length), 12);
  chart.style.setProperty('--names', `min(${Math.min(longest, 28) * 0.6}rem, 34vw)`);
  chart.style.setProperty('--length', `${scale.length}px`);
  const groups = services.filter((service) => !service.isFencingDevice).map(({group}) => group);
  const colors = new Map([...new Set(groups)].map((group, index) => [group, `var(--group-${index % 6})`]));
  addPeriods(chart);
  if (hasTimes && !live) {
    addTimes(chart);
  }
  data.nodes.forEach((node) => addNode(chart, node, colors));
  rows[0][0].cell.tabIndex = 0;
}

// The texts around the chart

function addHeader() {
  document.title = `${data.title} – Drover`;
  document.getElementById('title').append(data.title);
  document.getElementById('description').append(data.description ?? '');
  const results = data.periods.flatMap((period, index) => (
    period.expectations.map((expectation) => ({index, ...expectation}))));
  const failed = results.filter((result) => result.instead !== undefined);
  const withStep = (index, text) => (hasTimes ? `Step ${index + 1}: ${text}` : text);
  const collect = (name) => data.periods.flatMap((period, index) => (
    period[name].map((text) => withStep(index, text))));
  const result = document.getElementById('result');
  if (results.length > 0) {
    result.append(element('p', {class: failed.length > 0 ? 'failed' : ''},
      `${failed.length > 0 ? '✕' : '✓'} ${results.length - failed.length} of ${results.length} expectations passed`));
  }
  if (data.downtime) {
    result.append(element('p', {id: 'downtime'}, `Downtime: ${data.downtime}`));
  }
  const items = [
    ...collect('problems').map((text) => element('span', {class: 'failed'}, text)),
    ...failed.map(({index, text}) => {
      const button = element('button', {type: 'button', class: 'failed'}, withStep(index, text));
      button.addEventListener('click', () => select(targets.get(`step-${index + 1}`)));
      return button;
    }),
    ...collect('notes'),
  ];
  if (items.length > 0) {
    result.append(list(items));
  }
  document.getElementById('hint').append(
    'Click a bar, a gap or a mark to see why, or use the arrow keys and Enter.',
    hasTimes ? ` Times are relative to ${data.clock}. Long waits are compressed.` : '');
}

/** Explains the colours and marks of the chart. */
function addKey() {
  const entries = [
    ['good', '', 'online'], ['doubtful', '', 'standby, maintenance or not yet fenced'], ['down', '', 'offline'],
    ['runs', '', 'runs (one colour per group)'], ['runs unpromoted', '', 'runs unpromoted'], ['runs failed', '', 'has failed'],
    ['runs device', '', 'fencing device'], ['fencing', '', 'being fenced'], ['mark', '!', 'event'], ['mark failed', '✕', 'failed action'],
  ];
  document.getElementById('key').append(...entries.map(([style, sign, meaning]) => (
    element('li', {}, element('span', {class: `sample ${style}`, 'aria-hidden': 'true'}, sign), meaning))));
}

/** Shows an uneventful start-up as one row, with a button for its actions. */
function foldStartup(body) {
  const actions = [...body.querySelectorAll('tr[data-kind="action"], tr[data-kind="wait"]')];
  const toggle = element('button', {type: 'button', id: 'startup'}, data.startup);
  const show = (isShown) => {
    toggle.setAttribute('aria-expanded', String(isShown));
    actions.forEach((row) => row.classList.toggle('folded', !isShown));
  };
  toggle.addEventListener('click', () => show(toggle.getAttribute('aria-expanded') === 'false'));
  show(false);
  body.append(element('tr', {}, element('td', {}, clockTime(data.startupEnd)), element('td', {colspan: 3}, toggle)));
}

function addEvents() {
  const table = document.getElementById('events');
  const isOrdered = !hasTimes || live;
  const headers = [isOrdered ? 'Order' : 'Time', 'Node', isOrdered ? 'Action' : 'Event', 'Reason'];
  document.getElementById('events-title').textContent = live ? 'Planned actions' : isOrdered ? 'Actions' : 'Events';
  table.replaceChildren(element('thead', {},
    element('tr', {}, ...headers.map((text) => element('th', {scope: 'col'}, text)))));
  data.periods.forEach((period, index) => {
    const body = element('tbody');
    if (hasTimes) {
      body.append(element('tr', {}, element('th', {colspan: 4, scope: 'rowgroup'}, periodName(index))));
    }
    data.occurrences.filter((occurrence) => occurrence.period === index).forEach((occurrence) => {
      const {id} = occurrence;
      if (!targets.has(id)) {
        targets.set(id, {id, showAnswer: () => answerOccurrence(occurrence)});
      }
      const button = element('button', {type: 'button'}, occurrence.text);
      targets.get(id).button = button;
      button.addEventListener('click', () => select(targets.get(id)));
      body.append(element('tr', {class: `${isOrdered ? 'ordered' : ''} ${occurrence.routine ? 'routine' : ''}`, 'data-kind': occurrence.kind},
        element('td', {}, isOrdered ? '' : clockTime(occurrence.at ?? occurrence.to)),
        element('td', {}, occurrence.node ?? ''),
        element('td', {class: occurrence.failed ? 'failed' : ''}, button),
        element('td', {}, occurrence.reason ?? '')));
    });
    if (index === 0 && data.startup) {
      foldStartup(body);
    }
    table.append(body);
  });
  if (data.occurrences.every((each) => each.routine)) {
    table.createCaption().append('The cluster changes nothing.');
  }
  const routine = document.getElementById('routine');
  document.getElementById('routine-label').hidden = !data.occurrences.some((each) => each.routine);
  routine.onchange = () => table.classList.toggle('without-routine', !routine.checked);
}

function selectByAddress() {
  let id;
  try {
    id = decodeURIComponent(location.hash.slice(1));
  } catch {
    return; // not an address that this page has written
  }
  const target = targets.get(id);
  if (target) {
    select(target);
  }
}

/** Shows a timeline in place of the former one. */
function showTimeline(timeline, liveHistory) {
  data = timeline;
  live = liveHistory;
  hasTimes = data.clock !== undefined;
  data.occurrences.forEach((occurrence, index) => { occurrence.id = `event-${index + 1}`; });
  scale = createScale();
  targets.clear();
  rows.length = 0;
  document.getElementById('chart').replaceChildren();
  document.getElementById('answer').replaceChildren();
  addChart();
  addEvents();
}

// The page of `drover simulate` contains its data.
if (document.getElementById('data')) {
  showTimeline(JSON.parse(document.getElementById('data').textContent));
  addHeader();
  addKey();
  selectByAddress();
  window.addEventListener('hashchange', selectByAddress);
}
