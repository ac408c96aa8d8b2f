'use strict';

// What the timeline and the console share: elements, and the answers of `drover why`.

const PROSE = new Set(['p', 'li', 'td', 'span', 'summary']);

/** Creates an element. Texts of users become text nodes, and never HTML. */
function element(name, properties = {}, ...children) {
  const created = document.createElement(name);
  for (const [key, value] of Object.entries(properties)) {
    if (key === 'class') {
      created.className = value;
    } else {
      created.setAttribute(key, value);
    }
  }
  created.append(...children.filter((child) => child !== undefined && child !== null)
    .flatMap((child) => (typeof child === 'string' && PROSE.has(name) ? withCode(child) : child)));
  return created;
}

/** Shows what a sentence has in backticks as code. */
function withCode(text) {
  return text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? part : element('code', {}, part)));
}

function list(items) {
  return element('ul', {}, ...items.map((item) => element('li', {}, ...[item].flat())));
}

function joinNames(names) {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

function duration(milliseconds) {
  const seconds = milliseconds / 1000;
  if (seconds < 60) {
    return `${+seconds.toFixed(1)} s`;
  }
  const units = [['d', Math.floor(seconds / 86400)], ['h', Math.floor(seconds / 3600) % 24],
    ['min', Math.floor(seconds / 60) % 60], ['s', Math.floor(seconds) % 60]];
  return units.filter(([, count]) => count > 0).map(([unit, count]) => `${count} ${unit}`).join(' ');
}

/** Returns the rows of a score: its total, and then its obstacle and parts. A ban needs no parts. */
function scoreRows(label, score, parts, obstacle, properties) {
  const reasons = [
    ...(obstacle === undefined ? [] : [['', `not possible, because ${obstacle}`]]),
    ...(obstacle !== undefined && score === '-INFINITY' ? [] : parts ?? [])
      .map((part) => [part.score.startsWith('-') ? part.score : `+${part.score}`, part.description])];
  return (reasons.length > 0 ? reasons : [['', '']]).map((reason, index) => element('tr', properties,
    ...[...(index === 0 ? [label, score ?? ''] : ['', '']), ...reason].map((cell) => element('td', {}, cell))));
}

function withPosition(part) {
  return part.position === undefined ? part.text : `${part.text} (${part.position})`;
}

/** Shows the name of a rule, which opens to its text. */
function rule({text, rule: source}) {
  return element('details', {class: 'rule'}, element('summary', {}, text),
    element('p', {class: 'muted'}, `${source.file}, line ${source.line}`),
    element('pre', {}, source.text));
}

function causes(found) {
  return list(found.map((cause) => [
    cause.rule ? rule(cause) : withPosition(cause),
    cause.causes?.length ? causes(cause.causes) : null]));
}

const MAX_LISTED_NODES = 4;

/** Lists the nodes. Of many, only the best ones are unfolded. */
function nodeScores(nodes, nodeName) {
  const rows = (node) => {
    const properties = node.node === nodeName ? {class: 'current'} : {};
    return [...scoreRows(node.node, node.score, node.parts, node.obstacle, properties),
      ...(node.promotionScore === undefined ? []
        : scoreRows('promotion', node.promotionScore, node.promotionParts, node.promotionObstacle, properties))];
  };
  const show = (some) => element('table', {class: 'scores'},
    element('thead', {}, element('tr', {}, ...['Node', 'Score', 'Part', 'Reason'].map((name) => element('th', {}, name)))),
    element('tbody', {}, ...some.flatMap(rows)));
  if (nodes.length <= MAX_LISTED_NODES) {
    return [nodes.length > 0 && show(nodes)];
  }
  const rank = (node) => (node.node === nodeName ? 2 : Number(node.possible));
  const score = (node) => Number(node.score?.replace('INFINITY', '1000000') ?? 0);
  const sorted = [...nodes].sort((one, other) => rank(other) - rank(one) || score(other) - score(one));
  return [show(sorted.slice(0, 2)),
    element('details', {}, element('summary', {}, `${nodes.length - 2} more nodes`), show(sorted.slice(2)))];
}

/** Shows the JSON of `drover why`. Parts that it lacks are false. */
function explain(explanation, nodeName) {
  const {changes, nodes, parts, scoreRules} = explanation;
  const {goal: effect, advice, proof} = explanation;
  return [
    element('p', {class: 'sentence'}, explanation.sentence),
    explanation.detail !== undefined && element('p', {class: 'muted'}, `In full: ${explanation.detail}`),
    advice.length > 0 && element('h3', {}, 'What to do'),
    advice.length > 0 && list(advice.map((step) => [
      step.command === undefined ? step.text : `${step.text}: ${step.command}`])),
    changes.length > 0
      && element('h3', {}, `It would ${effect}${changes.length === 1 ? '' : ' in any of these cases'}`),
    changes.length > 0 && list(changes.map((change) => [
      change.parts.map(withPosition).join(', and '),
      ...new Set(change.parts.map((part) => part.command).filter((command) => command)),
    ].map((line, index) => (index === 0 ? line : element('div', {}, element('code', {}, line)))))),
    proof?.length > 0
      && element('h3', {}, `${proof.length === 1 ? 'This alone leaves' : 'Together, these leave'} it no place to ${effect}`),
    proof?.length > 0 && causes(proof),
    explanation.history?.length > 0 && element('h3', {}, 'History'),
    explanation.history?.length > 0 && list(explanation.history),
    nodes.length > 0 && element('h3', {}, 'Nodes'),
    ...nodeScores(nodes, nodeName),
    explanation.causes.length > 0 && element('h3', {}, 'Because'),
    explanation.causes.length > 0 && causes(explanation.causes),
    scoreRules?.length > 0 && element('h3', {}, 'Rules behind the scores'),
    scoreRules?.length > 0 && causes(scoreRules),
    parts?.length > 0 && element('h3', {}, 'Also'),
    parts?.length > 0 && list(parts),
  ];
}
