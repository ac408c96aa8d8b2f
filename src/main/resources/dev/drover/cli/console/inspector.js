// The panel about one resource or node: its operations, and the answer of `drover why`.

import {box, button, byId, cluster, errorNotice, fill, latestOnly, showWhy, sleep, stableName, waiting, withMembers} from './common.js';
import {checkTable, checksOf, failureTable, failuresOf, fencingTable, fencingsOf, loadSettings} from './details.js';
import {openOperation} from './operation.js';

const requestWhy = latestOnly();
let selected;

export function inspect(kind, name, opener) {
  selected = {kind, name, openerKey: opener.dataset.key, settings: box('div', '')};
  fill(byId('settings'), selected.settings);
  byId('inspector').hidden = false;
  byId('subject').textContent = name;
  fill(byId('why'), waiting('Asking the leader'));
  updateInspector();
  byId('inspector').focus({preventScroll: true});
  byId('inspector').scrollTop = 0;
}

export function closeInspector() {
  const key = selected?.openerKey;
  selected = undefined;
  byId('inspector').hidden = true;
  if (key !== undefined) {
    document.querySelector(`main [data-key="${CSS.escape(key)}"]`)?.focus();
  }
}

function nodeOperations({name, flags = []}) {
  return [
    flags.includes('standby')
      ? {operation: 'UNSTANDBY', label: 'End standby', title: `End the standby of ${name}`}
      : {operation: 'STANDBY', label: 'Standby', title: `Put ${name} in standby`},
    flags.includes('maintenance')
      ? {operation: 'UNMAINTENANCE', label: 'End maintenance', title: `End the maintenance of ${name}`}
      : {operation: 'MAINTENANCE', label: 'Maintenance', title: `Put ${name} in maintenance`},
  ].map((each) => ({...each, subject: name}));
}

/** A member moves with the group or clone around it. */
function resourceOperations(resource, root) {
  const subject = resource.name.replace(/:\d+$/, '');
  const outer = root === resource ? '' : ` ${root.name}`;
  const isPromotable = root.flags?.includes('promotable');
  const places = withMembers(root).flatMap((each) => Object.entries(each.activeOn ?? {}));
  const present = places.filter(([, role]) => !isPromotable || role === 'promoted').map(([node]) => node);
  const move = isPromotable
    ? {operation: 'PROMOTE', label: `Move role${outer && ` of${outer}`}`, title: `Move the promoted role of ${root.name}`, instances: places.map(([node]) => node)}
    : {operation: 'MOVE', label: `Move${outer}`, title: `Move ${root.name}`};
  const isDisabled = (each) => each.targetRole === 'stopped';
  const disabled = isDisabled(root) ? root.name : subject;
  return [
    present.length > 0 && root.kind !== 'bundle' && (isPromotable || root.kind !== 'clone')
      && {...move, operation: 'SWITCHOVER', label: `Switch over${outer}`, title: `Switch ${root.name} over`, subject: root.name, present},
    (isPromotable || root.kind !== 'clone') && {...move, subject: root.name, present},
    {operation: 'CLEAR', label: 'Clear moves', title: `Clear the moves and bans of ${root.name}`, subject: root.name},
    {operation: 'CLEANUP', label: 'Clean up', title: `Clean up the failures of ${subject}`, subject},
    isDisabled(resource)
      ? {operation: 'ENABLE', label: 'Enable', title: `Enable ${disabled}`, subject: disabled}
      : {operation: 'DISABLE', label: 'Disable', title: `Disable ${subject}`, subject},
  ].filter((each) => each);
}

/** Returns what the selected subject is, its operations, its failures, whose settings apply, and its health checks. */
function describeSelected() {
  const {nodes, resources} = cluster.status.status;
  const {kind, name} = selected;
  const isSelected = (each) => [each.id, each.name, stableName(each)].includes(name);
  const node = kind === 'node' && nodes.find((each) => each.name === name);
  const root = kind === 'resource' && resources.find((each) => withMembers(each).some(isSelected));
  if (root) {
    const resource = withMembers(root).find(isSelected);
    return [`${resource.agent ?? resource.kind}${root === resource ? '' : ` in the ${root.kind} ${root.name}`}`,
      resourceOperations(resource, root), failuresOf(resource), root.flags?.includes('orphan') ? undefined : root.name, checksOf(resource)];
  }
  return node
    ? [`node, ${node.state.toLowerCase()}`, nodeOperations(node), cluster.status.failures.filter((each) => each.node === name), name,
      (cluster.status.checks ?? []).filter((each) => each.node === name)]
    : ['no longer in the cluster', [], []];
}

export function updateInspector() {
  if (selected === undefined) {
    return;
  }
  const [description, operations, failures, owner, checks = []] = describeSelected();
  const isTarget = (name) => selected.kind === 'node' && name === selected.name;
  fill(byId('past'), checks.length > 0 && checkTable(checks), failures.length > 0 && failureTable(failures),
    fencingsOf(isTarget).length > 0 && [box('h3', '', 'Fencing history'), fencingTable(selected.name, isTarget, updateInspector)]);
  updateSettings(selected, owner);
  byId('subject-kind').textContent = description;
  fill(byId('operations'), !cluster.canOperate
    ? box('p', 'muted', 'The role of this certificate allows no changes.')
    : operations.map((operation, index) => {
      const created = button('action', `operation ${index}`, () => openOperation(operation), `${operation.label}…`);
      created.disabled = cluster.isStale;
      return created;
    }));
  byId('why').ariaBusy = String(selected.shownRevision !== cluster.revision);
  explainSelected(selected);
}

/** Loads settings after each change. The status does not show changes of transient attributes, so those are polled. */
async function updateSettings(subject, owner) {
  const isCurrent = subject.kind === 'resource' && subject.changed === String(cluster.status.changed);
  if (owner === undefined || isCurrent || subject.isLoadingSettings || cluster.isStale) {
    return;
  }
  subject.isLoadingSettings = true;
  if (!document.hidden) {
    subject.changed = String(cluster.status.changed);
    await loadSettings(subject.settings, subject.kind, owner);
  }
  await sleep(3000);
  subject.isLoadingSettings = false;
  if (subject === selected) {
    updateSettings(subject, owner);
  }
}

async function explainSelected(subject) {
  if (subject.isLoading || subject.revision === cluster.revision || (cluster.isStale && subject.text !== undefined)) {
    return;
  }
  const start = Date.now();
  subject.isLoading = true;
  subject.revision = cluster.revision;
  const result = await requestWhy('why', {subject: subject.name}).catch((error) => error);
  const isFailure = result instanceof Error;
  const text = isFailure ? result.message : JSON.stringify(result);
  if (subject === selected && text !== subject.text) {
    subject.text = text;
    fill(byId('why'), isFailure ? errorNotice(result) : showWhy(result));
  }
  subject.shownRevision = subject.revision;
  if (subject === selected) {
    updateInspector();
  }
  // An answer costs the leader several decisions.
  await sleep(Math.max(isFailure ? 3000 : 300, 2 * (Date.now() - start)));
  subject.isLoading = false;
  subject.revision = isFailure ? undefined : subject.revision;
  if (subject === selected) {
    explainSelected(subject);
  }
}

byId('close').addEventListener('click', closeInspector);
