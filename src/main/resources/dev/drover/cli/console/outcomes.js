// What has become of operations. It stays in a corner of every view until it is dismissed.

import {box, button, byId, fill, notice, prose, request, sleep} from './common.js';

/**
 * @import {Badge} from './common.js'
 * @typedef {{subject: string, label: Badge, title: string, text: string, hasEnded: boolean}} Switchover
 */

const INTERVAL = 1000;
let isLoading = false;
let shownText = '';

/** @type {(label: Badge, title: string, text: string, dismiss: () => void) => HTMLElement} */
function outcome({tone, text: label}, title, text, dismiss) {
  return notice(tone, box('p', '', box('strong', 'severity', label), title),
    box('p', 'output muted', prose(text.trim())), button('', `dismiss ${title}`, dismiss, 'Dismiss'));
}

export function clearOutcome() {
  fill(byId('applied'));
}

/** @type {(title: string, text: string) => void} */
export function showOutcome(title, text) {
  fill(byId('applied'), outcome({tone: 'ok', text: 'Accepted'}, title, text, clearOutcome));
}

/** @param {{switchovers: Switchover[]}} response */
function showSwitchovers({switchovers}) {
  const text = JSON.stringify(switchovers);
  if (text !== shownText) {
    shownText = text;
    fill(byId('switchovers'), switchovers.map((each) => outcome(each.label, each.title, each.text, () => dismiss(each))));
  }
}

/** If the console does not answer, the notice stays, and the header says why. */
const keepShown = () => {};

/** @param {Switchover} switchover */
function dismiss({subject, hasEnded}) {
  request('dismiss', {subject, hasEnded}, {method: 'POST'}).then(showSwitchovers, keepShown);
}

/**
 * Follows the switchovers that any page of this console has begun.
 * @param {boolean} hasAny
 */
export async function updateSwitchovers(hasAny) {
  if (!hasAny) {
    showSwitchovers({switchovers: []});
  } else if (!isLoading) {
    isLoading = true;
    await request('switchovers').then(showSwitchovers, keepShown);
    await sleep(INTERVAL);
    isLoading = false;
  }
}
