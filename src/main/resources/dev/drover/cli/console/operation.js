// The dialog that previews an operation, and confirms exactly that preview.

import {box, button, byId, cluster, command, errorNotice, fill, latestOnly, notice, prose, request, waiting} from './common.js';
import {clearOutcome, showOutcome} from './outcomes.js';

const POST = {method: 'POST'};
const requestPreview = latestOnly();
const dialog = byId('dialog');
let operation;
let preview;
let isConfirming = false;

export function openOperation(chosen) {
  operation = chosen;
  byId('dialog-title').textContent = chosen.title;
  byId('target-label').hidden = chosen.present === undefined;
  const rank = ({name, state}) => (chosen.present?.includes(name) ? 1 : state.toLowerCase() !== 'online' ? 3
    : chosen.instances?.includes(name) === false ? 2 : 0);
  fill(byId('target'), [...cluster.status.status.nodes].sort((one, other) => rank(one) - rank(other)).map((node) => (
    element('option', {value: node.name}, node.name + ['', chosen.instances ? ' (promoted now)' : ' (runs there now)',
      ' (has no instance)', ` (${node.state.toLowerCase()})`][rank(node)]))));
  clearOutcome();
  dialog.showModal();
  simulate();
}

async function simulate() {
  const {revision} = cluster;
  preview = undefined;
  updatePreview();
  fill(byId('preview'), waiting('Simulating'));
  try {
    show(await requestPreview('preview',
      {operation: operation.operation, subject: operation.subject, target: byId('target').value}, POST), revision);
  } catch (error) {
    fill(byId('preview'), errorNotice(error));
  }
}

function mayPromote() {
  return !['MAINTENANCE', 'DISABLE'].includes(operation.operation)
    && cluster.status.status.resources.some(({flags}) => flags?.includes('promotable'));
}

function show(result, revision, isReplacement) {
  preview = {...result, revision, isReplacement};
  const {outages, effect, notes} = result;
  const lines = effect.split('\n').map((line) => line.trim()).filter((line) => line && line !== 'Transition Summary:');
  fill(byId('preview'),
    outages.map((outage) => notice('error', box('p', 'outage', prose(outage)))),
    element('h3', {}, 'Simulated effect'),
    element('div', {class: 'effect', tabindex: 0}, ...lines.map((line) => box('p', '', prose(line.replace(/^\* /, '• '))))),
    notes.map((note) => box('p', 'muted', prose(note))),
    mayPromote() && box('p', 'muted', 'If an instance of a promotable clone starts, its agent may set a promotion score. '
      + 'The preview does not know that score, so a promotion and further moves may follow.'),
    element('h3', {}, 'The same in a terminal'),
    command(result.command));
  updatePreview();
}

export function updatePreview() {
  byId('confirm').disabled = preview === undefined || isConfirming || cluster.isStale;
  byId('cancel').disabled = isConfirming;
  byId('target').disabled = isConfirming;
  const warn = (...content) => notice('warning', box('p', '', ...content));
  fill(byId('changed'), preview !== undefined && !isConfirming && (cluster.isStale
    ? warn('The cluster does not answer, so nothing can be confirmed.')
    : preview.revision !== cluster.revision
      ? warn('The cluster has changed since this preview. ', button('', 'simulate', simulate, 'Simulate again'))
      : preview.isReplacement && warn('Nothing was changed, because the cluster has changed since the preview. Check this new one.')));
}

async function confirm() {
  const confirmed = preview;
  isConfirming = true;
  updatePreview();
  try {
    const result = await request('confirm', {preview: confirmed.id}, POST);
    if (result.output === undefined) {
      dialog.open || dialog.showModal();
      show(result, cluster.revision, true);
    } else {
      dialog.close();
      if (operation.operation !== 'SWITCHOVER') {
        showOutcome(operation.title, result.output);
      }
    }
  } catch (error) {
    preview = undefined;
    dialog.open || dialog.showModal();
    fill(byId('preview'), errorNotice(error), command(confirmed.command));
  }
  isConfirming = false;
  updatePreview();
  if (dialog.open) {
    byId('cancel').focus();
  }
}

byId('target').addEventListener('change', simulate);
byId('confirm').addEventListener('click', confirm);
byId('cancel').addEventListener('click', () => dialog.close());
dialog.addEventListener('cancel', (event) => isConfirming && event.preventDefault());
