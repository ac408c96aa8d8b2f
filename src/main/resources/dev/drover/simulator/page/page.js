'use strict';

// The timeline. It follows explanation.js.

let data;
let hasTimes;
let scale;

/** In the console, `explain(decision, node)` replays a recorded decision. A file contains its explanations. */
let live;

function dayOf(milliseconds) {
  return new Date(milliseconds).toISOString().slice(0, 10);
}

/** Formats a time as the terminal does: since the start of a scenario, or in UTC for a real cluster. */
function clockTime(milliseconds) {
  if (data.real) {
    return new Date(milliseconds).toISOString().slice(11, 23);
  }
  const seconds = Math.floor(milliseconds / 1000);
  const pad = (count) => String(count % 60).padStart(2, '0');
  return `${Math.floor(seconds / 3600)}:${pad(Math.floor(seconds / 60))}:${pad(seconds)}`;
}

function timeRange(from, to) {
  return from === to ? `at ${clockTime(from)}` : `from ${clockTime(from)} to ${clockTime(to)}`;
}

function periodName(index) {
  const title = data.periods[index].title;
  return hasTimes && !data.real ? `Step ${index + 1}: ${title}` : title;
}

/** Names the step of a span or occurrence, or its day in a real cluster. */
function contextOf(item) {
  return data.real ? `${dayOf(item.from)} (UTC)` : periodName(item.period);
}

// The scale: a second has the same length everywhere, but long waits are shorter.

const SECOND = 26;
const REAL_SECOND = 48;
const LONGEST_EVEN_WAIT = 3;
const PERIOD_MIN = 150;
const PERIOD_END = 64;

function waitLength(milliseconds) {
  const seconds = milliseconds / 1000;
  return (data.real ? REAL_SECOND : SECOND) * (seconds <= LONGEST_EVEN_WAIT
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
  data.occurrences.filter((each) => !data.real || (isMarked(each) && each.node !== undefined)).forEach(add);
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

/** Returns the time under which an occurrence is listed. */
function listedAt(occurrence) {
  return occurrence.at ?? occurrence.to;
}

function endOf(item) {
  const period = scale.periods[item.period];
  return item.to === undefined ? period.end : period.positions.get(item.to);
}

// Whatever can be selected: by its id, which is also the fragment of the address, and by row.

const targets = new Map();
const rows = [];
let selectedId;

/** Makes a cell or mark of the chart selectable. */
function addTarget(cell, row, id, label, from, showAnswer) {
  cell.setAttribute('role', 'gridcell');
  cell.setAttribute('aria-label', label);
  cell.setAttribute('aria-selected', 'false');
  cell.dataset.target = id;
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

function highlight(target) {
  selectedId = target.id;
  document.querySelectorAll('[aria-selected="true"]').forEach((other) => {
    other.setAttribute('aria-selected', 'false');
  });
  document.querySelector('#events [aria-current]')?.removeAttribute('aria-current');
  target.cell?.setAttribute('aria-selected', 'true');
  target.button?.setAttribute('aria-current', 'true');
}

function select(target) {
  highlight(target);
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

/** Names the command that explains the end of a step, a recorded decision, or the cluster in a file. */
function whyCommand(subject, at, isComplete) {
  const step = hasTimes ? ['--at', String(at)] : [];
  const purpose = isComplete ? 'In a terminal: ' : 'For the full reason, run: ';
  return element('p', {class: 'muted'}, purpose, element('code', {},
    ['drover', 'why', subject, ...data.whyArguments, ...step].map(shellWord).join(' ')));
}

/** Explains a resource or node as it is at the end of a period, as each partition sees it. */
function explainAtEnd(period, name, nodeName) {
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
      && whyCommand(subjectOf(views[0]), period + 1, isComplete),
  ];
}

function describeSpan(span) {
  return [
    contextOf(span),
    hasTimes && (span.to === undefined ? `since ${clockTime(span.from)}` : timeRange(span.from, span.to)),
    data.real && span.to !== undefined && duration(span.to - span.from),
    span.cause && `after: ${span.cause}`,
  ].filter((part) => part).join(' · ');
}

/** Introduces an explanation that is not about the selected time. */
function endOfStep() {
  return element('h3', {}, 'At the end of the step');
}

/** Shows why a real cluster has done something, and the recorded decision behind it. */
function explainRecorded({decision, node, reason, why}) {
  // Advice would be about a state that is gone.
  const stored = data.explanations[why] && {...data.explanations[why], advice: [], changes: []};
  return [
    reason && element('p', {class: 'reason'}, `Reason: ${reason}`),
    ...(decision === undefined ? [] : [
      element('h3', {}, `Decision ${decision.id}, at ${clockTime(decision.time)}`),
      decision.changes.length > 0 && list(decision.changes),
      ...(live ? [live.explain(decision, node)] : (stored && explain(stored, node)) ?? []),
      whyCommand(decision.subject, decision.id, live !== undefined || stored?.brief === false),
    ]),
  ];
}

/** Explains a span of a real cluster by the action that began it. */
function explainBeginning(span, subject, nodeName = subject) {
  const isAbout = (each) => each.node === nodeName && (each.resource === subject || each.kind === 'fencing');
  const action = data.occurrences.findLast((each) => (
    isAbout(each) && !each.routine && [each.from, each.to].includes(span.from)));
  return action === undefined ? [] : explainRecorded(action);
}

function answerSpan(title, span, subject, nodeName) {
  return [
    element('h2', {}, title),
    element('p', {class: 'muted'}, describeSpan(span)),
    ...(data.real
      ? explainBeginning(span, subject, nodeName)
      : [span.to !== undefined && endOfStep(), ...explainAtEnd(span.period, subject, nodeName)]),
  ];
}

function explainSimulated({node, resource, period, reason, why}) {
  if (why !== undefined) {
    return explain(data.explanations[why], node);
  }
  const subject = resource ?? node;
  return [
    reason && element('p', {}, `Reason: ${reason}`),
    ...(subject === undefined ? [] : [hasTimes && endOfStep(), ...explainAtEnd(period, subject, node)]),
  ];
}

function answerOccurrence(occurrence) {
  const time = hasTimes ? ` · ${timeRange(occurrence.from, occurrence.to)}` : '';
  return [
    element('h2', {}, occurrenceTitle(occurrence)),
    element('p', {class: 'muted'}, contextOf(occurrence) + time),
    ...(data.real ? explainRecorded(occurrence) : explainSimulated(occurrence)),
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

/** Labels the times of marks first, and then others for which there is room. */
function addTimeLabels(track) {
  const points = scale.periods.flatMap(({positions}) => [...positions]);
  const marked = new Set(data.occurrences.filter(isMarked).map(listedAt));
  const labelled = [];
  for (const [time, position] of [...points.filter(([each]) => marked.has(each)), ...points]) {
    const text = clockTime(time).replace(/\.\d+$/, '');
    const end = position + 12 + 7 * text.length;
    if (labelled.every((other) => other.time !== time && (other.end <= position || other.position >= end))) {
      labelled.push({time, position, end});
      track.append(place(element('div', {class: 'time'}, text), position));
    }
  }
}

/** Draws the axis of time, which is dotted where a wait is compressed. */
function addTimes(chart) {
  const track = addRow(chart, 'times', data.real ? 'UTC' : 'since the start');
  track.parentElement.setAttribute('aria-hidden', 'true'); // each cell says its time
  for (const {positions} of scale.periods) {
    const points = [...positions];
    points.slice(1).forEach(([time, position], index) => {
      const [earlier, start] = points[index];
      const isCompressed = time - earlier > 1000 * LONGEST_EVEN_WAIT;
      const stretch = element('div', {class: `stretch${isCompressed ? ' compressed' : ''}`},
        isCompressed && data.real ? duration(time - earlier) : '');
      track.append(place(stretch, start, position));
    });
  }
  addTimeLabels(track);
}

function occurrenceLabel(occurrence) {
  const time = hasTimes ? `, ${timeRange(occurrence.from, occurrence.to)}` : '';
  return `${occurrenceTitle(occurrence)}, ${contextOf(occurrence)}${time}`;
}

/** Adds marks at their times, side by side if they would overlap. Returns how far they reach beyond each place. */
function addMarks(track, row, occurrences) {
  const taken = new Map();
  let free = 0;
  occurrences.forEach((occurrence) => {
    const period = scale.periods[occurrence.period];
    const position = hasTimes ? period.positions.get(listedAt(occurrence)) : period.end - PERIOD_END;
    const left = Math.max(free, position - MARK / 2);
    free = left + MARK;
    taken.set(position, free - position);
    const mark = element('div', {class: `mark${occurrence.failed ? ' failed' : ''}`},
      occurrence.failed ? '✕' : occurrence.kind === 'fencing' ? '↯' : '!');
    place(mark, position);
    mark.style.marginLeft = `${1 + left - position}px`;
    track.append(addTarget(mark, row, occurrence.id, occurrenceLabel(occurrence), position + 0.1,
      () => answerOccurrence(occurrence)));
  });
  return taken;
}

/** Keeps the text of a cell next to the marks at its beginning. */
function leaveRoom(cell, taken, start) {
  const reaches = [...taken].filter(([position]) => position <= start).map(([position, room]) => position + room - start);
  cell.style.textIndent = `${4 + Math.max(0, ...reaches)}px`;
}

/** Hides the texts that do not fit into their cells. The colour and the tooltip still say the same. */
function hideCutTexts() {
  const cells = [...document.querySelectorAll('#chart .node .cell')];
  cells.forEach((cell) => cell.classList.remove('narrow'));
  cells.filter((cell) => cell.scrollWidth > cell.clientWidth).forEach((cell) => cell.classList.add('narrow'));
}

function stateClass(state) {
  const text = state.toLowerCase();
  if (text === 'unknown') {
    return text;
  }
  return text === 'online' ? 'good' : text.startsWith('offline') ? 'down' : 'doubtful';
}

function isMarked(occurrence) {
  return occurrence.failed || (!occurrence.routine && ['event', 'fencing'].includes(occurrence.kind));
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
  const isBar = (occurrence) => occurrence.kind === 'fencing' && endOf(occurrence) - startOf(occurrence) >= MARK;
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
    leaveRoom(cell, taken, from);
    track.append(place(addTarget(cell, row, `${node.name}/${span.period + 1}/${span.from}`,
      `${node.name} ${span.to === undefined ? 'is' : 'was'} ${state}, ${describeSpan(span)}`, from,
      () => answerSpan(`${node.name}: ${state}`, span, node.name)), from, endOf(span)));
  });
  ofNode.filter(isBar).forEach((fencing) => {
    const cell = element('div', {class: 'cell fencing'}, element('span', {}, fencing.failed ? 'fencing fails' : 'fencing'));
    leaveRoom(cell, taken, startOf(fencing));
    track.append(place(addTarget(cell, row, fencing.id,
      occurrenceLabel(fencing), startOf(fencing) + 0.1,
      () => answerOccurrence(fencing)), startOf(fencing), endOf(fencing)));
  });
  finishRow(row);
  node.services.forEach((service) => addService(group, node, service, colors, marked
    .filter((mark) => mark.service === service).map(({occurrence}) => occurrence)));
}

function describeRole(service, nodeName, span) {
  const role = span.state?.toLowerCase();
  const where = nodeName === '' ? '' : ` on ${nodeName}`;
  const [runs, doesNotRun, is] = span.to === undefined ? ['runs', 'does not run', 'is'] : ['ran', 'did not run', 'was'];
  if (role === 'unknown') {
    return `It is unknown whether ${service} ${runs}${where}`;
  }
  if (role === 'starting' || role === 'stopping') {
    return `${service} ${is} ${role}${where}`;
  }
  return role === undefined
    ? `${service} ${doesNotRun}${where}`
    : `${service} ${runs}${where}${role === 'started' ? '' : ` (${role})`}`;
}

function roleClass(role) {
  return role === undefined || role === 'unknown' ? role ?? '' : `runs ${role}`;
}

function addService(group, node, service, colors, occurrences) {
  const row = [];
  const track = addRow(group, 'service', service.name,
    service.group === service.name ? service.name : `${service.name} in ${service.group}`);
  const taken = addMarks(track, row, occurrences);
  track.style.setProperty('--color', colors.get(service.group) ?? 'var(--spare)');
  service.roles.forEach((span) => {
    const role = span.state?.toLowerCase();
    const title = describeRole(service.name, node.name, span);
    const cell = element('div', {class: `cell ${roleClass(role)}`}, role === undefined || role === 'started' ? '' : role);
    leaveRoom(cell, taken, startOf(span));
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
  if (!data.real) {
    addPeriods(chart);
  }
  if (hasTimes) {
    addTimes(chart);
  }
  data.nodes.forEach((node) => addNode(chart, node, colors));
  if (rows.length > 0) {
    rows[0][0].cell.tabIndex = 0;
  }
  hideCutTexts();
}

// The texts around the chart

function addHeader() {
  document.title = `${data.title} – Drover`;
  document.getElementById('title').append(data.title);
  document.getElementById('description').append(data.description ?? '');
}

function addResult() {
  const results = data.periods.flatMap((period, index) => (
    period.expectations.map((expectation) => ({index, ...expectation}))));
  const failed = results.filter((result) => result.instead !== undefined);
  const withStep = (index, text) => (hasTimes && !data.real ? `Step ${index + 1}: ${text}` : text);
  const collect = (name) => data.periods.flatMap((period, index) => (
    period[name].map((text) => withStep(index, text))));
  const result = document.getElementById('result');
  result.replaceChildren(...(data.real ? [element('p', {class: 'muted'}, `The events ${periodName(0)}`)] : []));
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
  const clock = data.real ? 'in UTC' : `relative to ${data.clock}`;
  document.getElementById('hint').replaceChildren(
    'Click a bar, a mark or an action to see why, or use the arrow keys and Enter.',
    hasTimes ? ` Times are ${clock}. The axis is dotted where a long wait is compressed.` : '');
}

/** Explains those colours and marks that the chart has. */
function addKey() {
  const entries = [
    ['doubtful', '', 'standby, maintenance or not yet fenced'], ['down', '', 'offline'],
    ['unknown', '', 'unknown'], ['runs', '', 'runs (one colour per group)'], ['runs unpromoted', '', 'runs unpromoted'],
    ['runs starting', '', 'starts or stops'], ['runs failed', '', 'has failed'], ['fencing', '', 'being fenced'],
    ['mark', '!', 'event'], ['mark failed', '✕', 'failed action'],
  ].filter(([style]) => document.querySelector(`#chart .${style.replace(' ', '.')}`));
  if (data.nodes.some((node) => node.services.some((service) => service.isFencingDevice))) {
    entries.push(['runs device', '', 'fencing device']);
  }
  document.getElementById('key').replaceChildren(...entries.map(([style, sign, meaning]) => (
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
  const isOrdered = !hasTimes;
  const headers = [isOrdered ? 'Order' : 'Time', 'Node', isOrdered ? 'Action' : 'Event', 'Reason'];
  document.getElementById('events-title').textContent = isOrdered ? 'Actions' : 'Events';
  table.replaceChildren(element('thead', {},
    element('tr', {}, ...headers.map((text) => element('th', {scope: 'col'}, text)))));
  data.periods.forEach((period, index) => {
    const body = element('tbody');
    let heading;
    const addHeading = (text) => {
      if (text !== heading) {
        heading = text;
        body.append(element('tr', {}, element('th', {colspan: 4, scope: 'rowgroup'}, text)));
      }
    };
    if (hasTimes && !data.real) {
      addHeading(periodName(index));
    }
    data.occurrences.filter((occurrence) => occurrence.period === index).forEach((occurrence) => {
      const {id} = occurrence;
      const isEvent = occurrence.kind === 'event';
      if (data.real) {
        addHeading(`${dayOf(listedAt(occurrence))} (UTC)`);
      }
      if (!targets.has(id)) {
        targets.set(id, {id, showAnswer: () => answerOccurrence(occurrence)});
      }
      const button = element('button', {type: 'button', 'data-target': id}, occurrence.text);
      targets.get(id).button = button;
      button.addEventListener('click', () => select(targets.get(id)));
      body.append(element('tr', {class: `${isOrdered ? 'ordered' : ''} ${occurrence.routine ? 'routine' : ''}`, 'data-kind': occurrence.kind},
        element('td', {}, isOrdered ? '' : clockTime(listedAt(occurrence))),
        element('td', {}, occurrence.node ?? ''),
        element('td', {class: occurrence.failed ? 'failed' : '', colspan: isEvent ? 2 : 1}, button),
        isEvent ? null : element('td', {}, occurrence.reason ?? '')));
    });
    if (index === 0 && data.startup) {
      foldStartup(body);
    }
    table.append(body);
  });
  if (data.occurrences.every((each) => each.routine)) {
    table.createCaption().append(data.real ? 'No event is recorded.' : 'The cluster changes nothing.');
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

/** Gives each occurrence an id. In a real cluster, it stays the same when older events are deleted. */
function identifyOccurrences() {
  const counts = new Map();
  data.occurrences.forEach((occurrence, index) => {
    const key = `${occurrence.from}/${occurrence.node ?? ''}/${occurrence.resource ?? ''}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
    occurrence.id = data.real ? `event-${key}/${counts.get(key)}` : `event-${index + 1}`;
  });
}

/** Shows a timeline in place of the former one. The selection, its answer and the focus stay. */
function showTimeline(timeline, liveHistory) {
  const focused = document.activeElement;
  data = timeline;
  live = liveHistory;
  hasTimes = data.clock !== undefined;
  identifyOccurrences();
  scale = createScale();
  targets.clear();
  rows.length = 0;
  document.getElementById('chart').replaceChildren();
  addChart();
  addEvents();
  addResult();
  addKey();
  if (targets.has(selectedId)) {
    highlight(targets.get(selectedId));
  }
  const target = targets.get(focused?.dataset.target);
  (focused?.tagName === 'BUTTON' ? target?.button : target?.cell)?.focus({preventScroll: true});
}

window.addEventListener('resize', hideCutTexts);

// A page in a file contains its data.
if (document.getElementById('data')) {
  showTimeline(JSON.parse(document.getElementById('data').textContent));
  addHeader();
  selectByAddress();
  window.addEventListener('hashchange', selectByAddress);
}
