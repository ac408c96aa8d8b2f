// Switches between the views, and keeps the status current.

import {byId, cluster, fill, prose, request, sleep, timeText} from './common.js';
import {updateEvents} from './events.js';
import {updateHistory} from './history.js';
import {closeInspector, updateInspector} from './inspector.js';
import {updatePreview} from './operation.js';
import {updateSwitchovers} from './outcomes.js';
import {updateOverview} from './overview.js';
import {updateAges} from './services.js';
import {updateWhatIf} from './what-if.js';

const POLL_INTERVAL = 350;
const POLL_TIMEOUT = 5000;
const MAX_AGE = 3000;

const views = new Map([['overview', updateOverview], ['events', updateEvents], ['history', updateHistory], ['what-if', updateWhatIf]]);
let view;
let version = 0;
let confirmedAt = Date.now();
let error;
let statusText;
let placementText;

function update() {
  if (cluster.status) {
    views.get(view)();
    updateInspector();
    updatePreview();
  }
}

const linkTo = (name) => document.querySelector(`nav [href="#${name}"]`);

function showView() {
  const wanted = location.hash.slice(1);
  view = views.has(wanted) && !linkTo(wanted).hidden ? wanted : 'overview';
  for (const name of views.keys()) {
    byId(`view-${name}`).hidden = name !== view;
    linkTo(name).setAttribute('aria-current', name === view ? 'page' : 'false');
  }
  closeInspector();
  window.scrollTo(0, 0);
  update();
}

function setText(id, text) {
  if (byId(id).textContent !== text) {
    byId(id).textContent = text;
  }
}

function showFreshness() {
  const age = Date.now() - confirmedAt;
  const wasStale = cluster.isStale;
  const {status} = cluster;
  cluster.isStale = error !== undefined || (age > MAX_AGE && !document.hidden);
  const hasNoLeader = status !== undefined && status.coordinator === undefined;
  const [label, tone, title, reason] = cluster.isStale
    ? [status ? 'Stale' : 'Not connected', 'warning',
      status ? `This is the state of ${timeText(confirmedAt)}, ${duration(Math.floor(age / 1000) * 1000)} ago.` : 'No status yet.',
      error ?? 'waiting for the cluster to answer']
    : hasNoLeader
      ? ['No leader', 'warning', 'The cluster has no leader.', 'this is the last state that one member knows']
      : status ? ['Live', 'ok'] : ['Connecting', ''];
  document.body.classList.toggle('stale', cluster.isStale);
  setText('freshness', label);
  byId('freshness').className = `badge ${tone}`;
  byId('stale').hidden = title === undefined;
  setText('stale-title', title ?? '');
  if (reason !== undefined && byId('stale-reason').dataset.reason !== reason) {
    byId('stale-reason').dataset.reason = reason;
    fill(byId('stale-reason'), prose(`${reason[0].toUpperCase()}${reason.slice(1)}.`.replaceAll('\nhint:', '. Hint:')));
  }
  const problems = status?.problems?.length;
  document.title = `${cluster.isStale ? '(stale) ' : problems ? `(${problems}) ` : ''}${status ? `${status.cluster} – ` : ''}Drover`;
  if (wasStale !== cluster.isStale) {
    update();
  }
}

function accept(json, overview) {
  const {updated, ...status} = JSON.parse(json);
  cluster.clockLead = Date.parse(updated) - Date.now();
  const text = JSON.stringify(status);
  if (text !== statusText) {
    const placement = JSON.stringify([status.status, status.changed, status.changes, status.coordinator, status.failures]);
    cluster.revision += placement === placementText ? 0 : 1;
    cluster.status = status;
    cluster.overview = overview;
    statusText = text;
    placementText = placement;
    setText('cluster', status.cluster);
    update();
  }
}

/** Offers the simulation of faults only to a role that may read what it needs. */
function acceptRole({operator, role, canOperate}) {
  setText('operator', `${operator} · ${role}`);
  if (canOperate !== cluster.canOperate) {
    cluster.canOperate = canOperate;
    linkTo('what-if').hidden = !canOperate;
    showView();
  }
}

async function poll() {
  const requestedAt = Date.now();
  const response = await request('status', {version}, {signal: AbortSignal.timeout(POLL_TIMEOUT)});
  ({version, error} = response);
  confirmedAt = requestedAt - response.ageMs;
  cluster.siteOption = response.siteOption;
  acceptRole(response);
  updateSwitchovers(response.hasSwitchovers);
  if (response.status !== undefined) {
    accept(response.status, response.overview);
  }
}

window.addEventListener('hashchange', showView);
window.addEventListener('keydown', (event) => {
  if (byId('dialog').open || event.ctrlKey || event.metaKey || event.altKey) {
    return;
  }
  if (event.key === 'Escape') {
    closeInspector();
  } else if (event.key === '/' && !event.target.matches('input')) {
    event.preventDefault();
    byId(`view-${view}`).querySelector('[type="search"]').focus();
  }
});
new ResizeObserver(() => document.body.style.setProperty('--top', `${byId('top').offsetHeight}px`)).observe(byId('top'));
showView();
setInterval(showFreshness, 500);
setInterval(updateAges, 500);
for (;;) {
  // A hidden page costs the cluster nothing.
  if (!document.hidden) {
    await poll().catch((failure) => { error = failure.message; });
    showFreshness();
  }
  await sleep(POLL_INTERVAL);
}
