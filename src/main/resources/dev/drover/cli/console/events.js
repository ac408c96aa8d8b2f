// The events and the fencing history, newest first.

import {box, byId, cluster, errorNotice, fill, firstOf, matcher, prose, request, sleep, table, timeText} from './common.js';
import {fencingTable} from './details.js';

const INTERVAL = 2000;
let events;
let isLoading = false;

/** Keeps the newest of equal events in a row, with their number and the time of the oldest. */
function fold(newestFirst) {
  const folded = [];
  for (const event of newestFirst) {
    const newest = folded.at(-1)?.text === event.text ? folded.pop() : {...event, times: 0};
    folded.push({...newest, times: newest.times + 1, since: event.time});
  }
  return folded;
}

function show() {
  const matches = matcher('event-filter');
  const selected = (events ?? []).filter(({text, problem}) => matches(text) && (problem || !byId('only-problems').checked)).reverse();
  const [rows, ...buttons] = firstOf('events', byId('fold-events').checked ? fold(selected) : selected, 50,
    ({time, text, problem, times, since}) => [timeText(time), [
      problem && box('span', 'badge error', 'problem'), ' ', ...prose(text),
      times > 1 && box('span', 'muted', ` (${times} times since ${timeText(since)})`)]], show);
  fill(byId('event-list'), events ? table(['Time', 'Event'], rows) : box('p', 'muted', 'Loading…'), buttons);
  fill(byId('fencing-list'), fencingTable('all', matches, show));
}

/** Follows the cluster while the view is open. Not every event changes the status. */
export async function updateEvents() {
  if (isLoading) {
    return;
  }
  isLoading = true;
  show();
  let shownText;
  while (!byId('view-events').hidden) {
    try {
      events = document.hidden ? events : await request('events');
      fill(byId('event-state'));
    } catch (error) {
      fill(byId('event-state'), errorNotice(error));
    }
    const text = JSON.stringify([events, cluster.status.fencing]);
    if (text !== shownText) {
      shownText = text;
      show();
    }
    await sleep(INTERVAL);
  }
  isLoading = false;
}

byId('view-events').addEventListener('input', () => cluster.status && show());
