// The history: the timeline of page.js, kept current while the view is open.

import {box, byId, errorNotice, fill, latestOnly, nameIn, notice, prose, request, showWhy, sleep, waiting} from './common.js';

const INTERVAL = 1500;

/** While nothing happens, the chart is drawn again only this often, because that can swallow a click. */
const REDRAW_INTERVAL = 15000;

const requestWhy = latestOnly();
let selection;
let shown = {};
let isFollowing = false;

function explainDecision(decision, nodeName) {
  const answer = box('div', '', waiting('Replaying the decision'));
  requestWhy('history/why', {decision: decision.id, subject: decision.subject})
    .then((result) => fill(answer, showWhy(result, nodeName)))
    .catch((error) => fill(answer, errorNotice(error)));
  return answer;
}

/** The beginning of the period stays where it is, so that what the user reads does not move. */
function readSelection() {
  const until = Date.parse(`${byId('until').value}Z`) + 999;
  const period = byId('period').value;
  return {
    since: period && (until || Date.now()) - Number(period),
    until: until || '',
    filter: byId('history-filter').value.trim(),
    name: nameIn('history-filter') ?? '',
  };
}

/** Redraws, and keeps each part scrolled to the present if it was, or else where it was. */
function redraw(timeline, isNewSelection) {
  const [chart, events] = [byId('scroller'), byId('event-scroller')];
  const [left, top, eventsTop] = [chart.scrollLeft, chart.scrollTop, events.scrollTop];
  const followsChart = isNewSelection || left + chart.clientWidth >= chart.scrollWidth - 2;
  const followsEvents = isNewSelection || eventsTop + events.clientHeight >= events.scrollHeight - 2;
  byId('timeline').hidden = false;
  showTimeline(timeline, {explain: explainDecision});
  chart.scrollTo(followsChart ? chart.scrollWidth : left, top);
  events.scrollTop = followsEvents ? events.scrollHeight : eventsTop;
}

function show({timeline, warnings}, requested) {
  const content = JSON.stringify([timeline.nodes, timeline.occurrences, timeline.downtime, timeline.periods[0].notes]);
  if (requested !== shown.selection || content !== shown.content || Date.now() > shown.time + REDRAW_INTERVAL) {
    redraw(timeline, requested !== shown.selection);
    shown = {selection: requested, content, time: Date.now()};
  }
  showState(warnings.join(), warnings.map((warning) => notice('warning', box('p', '', prose(warning)))));
}

/** Replaces the notices only if their text has changed, because screen readers announce them. */
function showState(text, notices) {
  if (byId('history-state').dataset.text !== text) {
    byId('history-state').dataset.text = text;
    fill(byId('history-state'), notices);
  }
}

/** Loads the timeline once, and returns whether it is worth loading again at once. */
async function load() {
  const requested = selection;
  try {
    const result = await request('history', requested);
    if (requested === selection) {
      show(result, requested);
    }
    return requested !== selection || result.lacksReasons;
  } catch (error) {
    showState(error.message, [
      shown.content && notice('warning', box('p', '', 'The history below is not being updated.')), errorNotice(error)]);
    return false;
  }
}

/** Follows the cluster while the view is open. Not every event changes the status. */
export async function updateHistory() {
  if (isFollowing) {
    return;
  }
  isFollowing = true;
  selection = readSelection();
  if (shown.content === undefined) {
    showState('loading', waiting('Reading the events, and replaying their decisions on this machine'));
  }
  while (!byId('view-history').hidden) {
    const hasMore = !document.hidden && await load();
    await sleep(hasMore ? 100 : INTERVAL);
  }
  isFollowing = false;
}

document.querySelector('#view-history .heading').addEventListener('input', () => { selection = readSelection(); });
