// The history: recorded decisions in the timeline of page.js, a few at a time.

import {box, byId, cluster, errorNotice, fill, latestOnly, nameIn, notice, prose, showWhy, sleep, timeText, waiting} from './common.js';

const requestTimeline = latestOnly();
const requestWhy = latestOnly();

/** For each page that was left with "Older": the decision before which it ends. */
const ends = [];
let shown;
let shownText;
let revision;
let isLoading = false;
let typing;

function explainDecision(period, subject, nodeName) {
  const answer = box('div', '', waiting('Replaying the decision'));
  requestWhy('history/why', {decision: shown.decisions[period], subject})
    .then((result) => fill(answer, element('h3', {}, 'When the cluster decided'), showWhy(result, nodeName)))
    .catch((error) => fill(answer, errorNotice(error)))
    .then(() => byId('answer').scrollIntoView({block: 'nearest'}));
  return answer;
}

/** The actions of a recovery have no reason of their own, but the timeline has the failure. */
function addRecoveryReasons({nodes, occurrences}) {
  for (const action of occurrences.filter(({reason, routine}) => reason === undefined && !routine)) {
    const failedOn = nodes.filter(({services}) => services.some(({name, roles}) => name === action.resource
      && roles.some(({period, state}) => period === action.period && state === 'Failed'))).map(({name}) => name);
    action.reason = failedOn.length > 0 ? `${action.resource} has failed on ${joinNames(failedOn)}` : undefined;
  }
}

function show(result) {
  addRecoveryReasons(result.timeline);
  shown = result;
  const isEmpty = result.decisions.length === 0;
  byId('timeline').hidden = isEmpty;
  if (!isEmpty) {
    showTimeline(result.timeline, {timeText, explain: explainDecision});
    byId('scroller').scrollLeft = byId('scroller').scrollWidth;
  }
}

function showState() {
  byId('older').disabled = shown.olderBefore === undefined;
  byId('newer').disabled = ends.length === 0;
  fill(byId('history-state'),
    shown.warnings.map((warning) => notice('warning', box('p', '', prose(warning)))),
    box('p', '', shown.decisions.length === 0
      ? 'No recorded decision changes such a resource or node.'
      : 'Each column is a decision. Click a bar, a mark or an action to see why, or use the arrow keys and Enter.',
    ' ', shown.timeline.description));
}

async function load(isRequested) {
  const start = Date.now();
  isLoading = true;
  revision = cluster.revision;
  if (isRequested) {
    fill(byId('history-state'), waiting('Replaying decisions on this machine'));
  }
  try {
    const result = await requestTimeline('history', {
      before: ends.at(-1) ?? '',
      filter: byId('history-filter').value.trim(),
      name: nameIn('history-filter') ?? '',
      fold: byId('fold-history').checked ? 'yes' : '',
      until: Date.parse(byId('until').value) + 999 || '',
    });
    const text = JSON.stringify(result);
    if (text !== shownText) {
      shownText = text;
      show(result);
    }
    showState();
  } catch (error) {
    fill(byId('history-state'), errorNotice(error));
  }
  await sleep(Math.min(10000, Math.max(1000, Date.now() - start)));
  isLoading = false;
  if (!byId('view-history').hidden) {
    updateHistory();
  }
}

/** Follows the cluster, unless the user reads an answer or an older page. */
export function updateHistory() {
  const isReading = ends.length > 0 || byId('until').value !== '' || byId('timeline').contains(document.activeElement);
  if (!isLoading && revision !== cluster.revision && !isReading) {
    load(shown === undefined);
  }
}

byId('older').addEventListener('click', () => {
  if (ends.at(-1) !== shown.olderBefore) {
    ends.push(shown.olderBefore);
  }
  load(true);
});
byId('newer').addEventListener('click', () => {
  ends.pop();
  load(true);
});
byId('timeline').addEventListener('focusout', () => setTimeout(updateHistory));
document.querySelector('#view-history .heading').addEventListener('input', () => {
  ends.length = 0;
  clearTimeout(typing);
  typing = setTimeout(() => load(true), 400);
});
